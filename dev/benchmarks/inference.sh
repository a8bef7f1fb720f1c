#!/usr/bin/env bash
# Measures inference: signed calls through the gateway, which runs as in production with a MySQL of its own that flushes every commit, beside the
# same questions to the runner and to llama-server themselves; and the queue of jobs. Needs go, no cluster; takes some minutes. Asserts nothing.
# A sequential request waits twice for the database. Each request opens a new connection to the runner, which is how runners detect disconnects.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest PROPERTIES="-Dinference.warmUp=0 -Dinference.seconds=1 -Dinference.connections=2 -Dinference.perSecond=50 -Dqueue.jobs=2"
print_load
run_junit dev/benchmarks benchmarks.inference.InferenceBenchmark
run_junit operator operator.job.QueueBenchmark
