#!/usr/bin/env bash
# Checks bundles of 50 MiB here and in a page of plain Go, on the same files. Needs go, no cluster; takes half a minute. Asserts nothing.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
echo "load of the machine before: $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) cores"
# Tests run without the optimizing compiler, and so without the processor's instructions for SHA.
# shellcheck disable=SC2086 # one word per option
mvn -q ${MAVEN_OPTIONS:-} -pl dev/benchmarks -am test -Dtest=SporeBenchmark -Dsurefire.failIfNoSpecifiedTests=false -Dtest.jvm.options=-XX:+UseSerialGC
