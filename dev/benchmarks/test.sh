#!/usr/bin/env bash
# Runs benchmarks at their smallest sizes, and compares what they print with expected/. Prints one line per benchmark.
# Usage: dev/benchmarks/test.sh alone|scale|cluster [PATTERN]      "cluster" needs ./mandala up
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=tests/cluster/checks.sh
. "$CHECKOUT/tests/cluster/checks.sh"
[[ ${1:-} =~ ^(alone|scale|cluster)$ ]] || { sed -n '3s/^# //p' "$0" >&2; exit 2; }
EXPECTED=$CHECKOUT/dev/benchmarks/expected/$1.txt LOGS=$CHECKOUT/target/test-logs/benchmarks

expected_lines() { awk -v command="$1" '/^[^ ]/ { own = $0 == command } own && sub(/^ +/, "")' "$EXPECTED" | tr -s ' '; }

as_pattern() { sed -E 's/[][\\.*+?(){}|^$]/\\&/g; s/#/-?[0-9]+([.,][0-9]+)*/g' <<<"$1"; }

prints_what_is_expected() { # script with its arguments
  local words output line status=0 log=$LOGS/${1// /-}.log
  read -ra words <<<"$1"
  SMALLEST=1 timeout --kill-after 1m 15m "$CHECKOUT/dev/benchmarks/${words[0]}" "${words[@]:1}" >"$log" 2>&1 </dev/null &
  trap 'kill $!; exit 130' INT TERM # timeout has a process group of its own.
  wait $! || status=$?
  tail -n 60 "$log"
  [ "$status" = 0 ] || { echo "it ended with exit code $status"; return 1; }
  output=$(tr -s ' ' <"$log")
  while read -r line; do
    if [[ $output =~ $(as_pattern "$line") ]]; then
      output=${output/"${BASH_REMATCH[0]}"/} # What is expected twice must be printed twice.
    else
      echo "its output lacks: $line"; status=1
    fi
  done < <(expected_lines "$1")
  return "$status"
}

mapfile -t commands < <(grep '^[^ ]' "$EXPECTED" | grep -E -- "${2:-.}")
[ "${#commands[@]}" -gt 0 ] || { echo "no command of $EXPECTED matches '$2'" >&2; exit 2; }
mkdir -p "$LOGS"
# shellcheck source=/dev/null
PATH=$(HERE=$CHECKOUT/cluster; for part in lib conda go; do . "$HERE/$part.sh"; done; find_go):$PATH
[ "$1" = scale ] || require "the benchmarks compile" compile_benchmarks
for command in "${commands[@]}"; do check "$command" prints_what_is_expected "$command"; done
end_checks
