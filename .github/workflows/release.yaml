name: Release
on:
  push:
    tags: ["v*"]
permissions: {}
jobs:
  smoke:
    uses: ./.github/workflows/k3s.yaml
    permissions:
      contents: read
  tests:
    uses: ./.github/workflows/tests.yaml
    permissions:
      contents: read
  publish:
    needs: [smoke, tests]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      # Making the base images needs root.
      - name: Build the release
        run: |
          sudo git config --global --add safe.directory "$GITHUB_WORKSPACE"
          sudo ./mandala package
      - name: Publish the images, the chart and the command line
        env:
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_PASSWORD: ${{ github.token }}
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: >-
          sudo --preserve-env=REGISTRY_USER,REGISTRY_PASSWORD,GH_TOKEN,GH_REPO
          dev/package/publish.sh "ghcr.io/$GITHUB_REPOSITORY_OWNER" "$GITHUB_REF_NAME"
