#!/usr/bin/env bash
# Measures a tick of billing over 10,000 projects of 3 pods, from recorded answers of a Prometheus, with a heap of 300 MB; beside it, the way of the
# older node at the same stand-in. Needs no cluster; takes about two minutes. Asserts nothing.
# The stand-in evaluates no queries, so Prometheus' own time is not measured.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest PROPERTIES="-Dmetering.projects=10"
print_load
run_java dev/benchmarks -Xmx300m network.mandala.benchmarks.metering.Main
