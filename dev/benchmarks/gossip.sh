#!/usr/bin/env bash
# Measures gossip on the real p2p, on loopback: how fast an announcement reaches all peers, how many messages one core validates, and the
# program's size and memory. Needs no cluster; takes some minutes. Asserts nothing.
# Usage: gossip.sh [PEERS]      (default: 100)
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
echo "load of the machine before: $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) cores"
# In this order, because the second confines its JVM to some of the cores.
# shellcheck disable=SC2086 # one word per option
mvn -q ${MAVEN_OPTIONS:-} -pl dev/benchmarks -am test -Dtest='SpreadBenchmark,ValidationBenchmark' -Dsurefire.runOrder=alphabetical \
  -Dpeers="${1:-100}" -Dsurefire.failIfNoSpecifiedTests=false
