#!/usr/bin/env bash
# Measures the ledger on a real MySQL of its own that flushes every commit, without a cluster, and prints figures.
# Usage: ledger.sh            debit windows per second, and how long a balance takes (a minute)
#        ledger.sh million    a million windows that two processes bring at the same time: fails unless each is charged once (minutes)
#        ledger.sh year       the live size, the archives and the hourly audit through a simulated year (minutes)
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
case ${1:-} in
  '') CLASS=LedgerBenchmark ;;
  million) CLASS=MillionWindowsBenchmark ;;
  year) CLASS=LedgerYearBenchmark ;;
  *) sed -n '2,5s/^# //p' "$0" >&2; exit 2 ;;
esac
cd "$CHECKOUT"
mvn -q -pl dev/benchmarks -am test -Dtest="$CLASS" -Dsurefire.failIfNoSpecifiedTests=false
