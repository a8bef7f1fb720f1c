name: K3s
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
jobs:
  journey:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      # Making the base images needs root. Reuse keeps the container for the next steps.
      - name: Install Mandala on K3s in Docker
        run: |
          sudo cluster/packages.sh
          sudo cluster/programs.sh kubernetes
          sudo TESTCONTAINERS_REUSE_ENABLE=true ./mandala up --cluster docker
      - name: Add the route to its registry
        run: |
          container=$(docker ps --quiet --filter label=network.mandala.cluster)
          sudo ip route replace 10.43.0.0/16 via "$(docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$container")"
      - name: Push an agent, and check its isolation and its charge
        run: sudo CI=true ./mandala test --cluster docker --only JourneyIT
      - name: Show what failed
        if: failure()
        run: |
          container=$(docker ps --quiet --filter label=network.mandala.cluster)
          docker exec "$container" kubectl get pods,events --all-namespaces
          docker exec "$container" kubectl logs --namespace mandala-system deployment/mandala-operator
          sudo find target/test-logs -type f -exec tail --lines 100 {} +
