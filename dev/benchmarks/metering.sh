#!/usr/bin/env bash
# Measures a tick of billing over 10,000 projects of 3 pods, from recorded answers of a Prometheus, with a heap of 300 MB; beside it, the way of the
# older node at the same stand-in. Needs no cluster; takes about two minutes. Asserts nothing.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
# shellcheck source=/dev/null
JDK=$(. cluster/lib.sh; . cluster/java.sh; find_jdk; echo "$JDK")
# shellcheck disable=SC2086 # one word per option
mvn -q ${MAVEN_OPTIONS:-} -pl dev/benchmarks -am -Dmaven.test.skip=true -Dspotless.check.skip=true package \
  dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=target/lib
"$JDK/bin/java" -Xmx300m -XX:+UseSerialGC -cp "dev/benchmarks/target/lib/*:dev/benchmarks/target/classes" network.mandala.benchmarks.metering.Main
