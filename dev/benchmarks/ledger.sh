#!/usr/bin/env bash
# Measures the ledger on a real MySQL of its own that flushes every commit, without a cluster, and prints figures.
# Usage: ledger.sh            debit windows per second, how long a balance takes, and the CPU of a paid call (two minutes)
#        ledger.sh million    a million windows that two processes bring at the same time: fails unless each is charged once (minutes)
#        ledger.sh year       the live size, the archives and the hourly audit through a simulated year (minutes)
#        ledger.sh bill       a month's bill of 10 agents and of 100 (a minute)
#        ledger.sh calls      how much a million paid calls grow the ledger; CALLS and RATE (25 a second) change the load (minutes)
# The size of paid calls is the growth of all tables and indexes before archiving, without a binary log. A million calls stay under 100 MB only if a
# batch has 29 calls on average, for which one key must call at least 17 times a second at each replica of the proxy, and the agent must answer at once.
# The live size of a year is the pages of tables and indexes just before archiving, without the daily costs.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest PROPERTIES="-Dprojects=2 -Drounds=2 -Dwindows=1" CALLS=200
case ${1:-} in
  '') CLASS=LedgerBenchmark ;;
  million) CLASS=MillionWindowsBenchmark ;;
  year) CLASS=LedgerYearBenchmark ;;
  bill) CLASS=BillBenchmark ;;
  calls) CLASS=PaidCallsBenchmark PROPERTIES="${PROPERTIES:-} -Dcalls=${CALLS:-1000000} -Drate=${RATE:-25}" ;;
  *) sed -n '2,7s/^# //p' "$0" >&2; exit 2 ;;
esac
print_load
# Billing and the bridge have the optimizing compiler, which tests do without.
run_junit dev/benchmarks "benchmarks.ledger.$CLASS" -XX:TieredStopAtLevel=4
