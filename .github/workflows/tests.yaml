name: Tests
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  without-root:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Check the format and run the unit tests
        run: |
          . cluster/lib.sh && . cluster/java.sh && find_jdk && find_maven
          JAVA_HOME=$JDK "$MAVEN" -T1C verify
  core:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Run the core
        run: sudo env CI=true PATH="$PATH" ./mandala test --group core,linters,basics
      - name: Show what failed
        if: failure()
        run: sudo find target/test-logs -type f -exec tail --lines 100 {} +
  shard:
    if: github.event_name != 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrades install earlier commits.
      - name: Run the shard
        run: |
          sudo git config --system --add safe.directory '*'
          sudo env CI=true PATH="$PATH" ./mandala test --shard ${{ matrix.shard }}
      - name: Show what failed
        if: failure()
        run: sudo find target/test-logs -type f -exec tail --lines 100 {} +
  release:
    if: github.ref_type == 'tag'
    strategy:
      fail-fast: false
      matrix:
        group: [n8n, upgrade-third, upgrade-second, upgrade-first, benchmarks, benchmarks-scale, benchmarks-cluster, languages, stock-kernel, first-cluster]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrades install earlier commits.
      - name: Run the group
        run: |
          sudo git config --system --add safe.directory '*'
          sudo env CI=true PATH="$PATH" ./mandala test --group ${{ matrix.group }}
      - name: Show what failed
        if: failure()
        run: sudo find target/test-logs -type f -exec tail --lines 100 {} +
