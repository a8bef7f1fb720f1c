#!/usr/bin/env bash
# Measures how long mvp-node takes to start, and an offer to its first token beside llama-server itself with the same file.
# Usage: dev/benchmarks/offer.sh [FILE.gguf]; without a file it takes the test model. Stays on loopback and needs no cluster. Asserts nothing.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
model=${1:+$(realpath "$1")}
cd "$CHECKOUT"
./mvp-node --version # compiles what has changed
echo "load of the machine before: $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) cores"
# shellcheck disable=SC2086 # one word per option
mvn -q ${MAVEN_OPTIONS:-} -pl dev/benchmarks -am test -Dtest=OfferBenchmark -Doffer.model="$model" -Dsurefire.failIfNoSpecifiedTests=false
