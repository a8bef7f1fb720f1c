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
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      # Pods in a privileged container are unconfined, so this profile would attach to the ledger's mysqld and forbid its data folder.
      - name: Unload the AppArmor profile of the runner's own MySQL
        run: |
          if sudo grep --quiet mysqld /sys/kernel/security/apparmor/profiles; then
            sudo ln --symbolic --force /etc/apparmor.d/usr.sbin.mysqld /etc/apparmor.d/disable/
            sudo apparmor_parser --remove /etc/apparmor.d/usr.sbin.mysqld
          fi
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
      - name: Close link-local addresses, as on a server
        run: |
          container=$(docker ps --quiet --filter label=network.mandala.cluster)
          sudo nsenter --net --target "$(docker inspect --format '{{.State.Pid}}' "$container")" cluster/link-local.sh close cni0
      - name: Push an agent, and check its isolation and its charge
        run: sudo CI=true ./mandala test --cluster docker --only JourneyIT
      - name: Run the whole doctor, with the public images of the four databases
        run: sudo bash -c 'eval "$(./mandala env --cluster docker)" && ./mandala doctor --timeout 20m'
      - name: Show what failed
        if: failure()
        run: |
          set +e # An early failure leaves only some of these logs.
          container=$(docker ps --quiet --filter label=network.mandala.cluster)
          docker exec "$container" kubectl get pods,events --all-namespaces
          docker exec "$container" kubectl logs --namespace mandala-system deployment/mandala-operator
          docker exec "$container" kubectl logs --namespace mandala-system statefulset/mandala-ledger --all-containers
          sudo dmesg | grep 'apparmor="DENIED"'
          sudo find target/test-logs -type f -exec tail --lines 100 {} +
