#!/usr/bin/env bash
# Measures how long mesh run takes from its start to the example's first answer, and its memory then and after 2,000 requests.
# Usage: dev/benchmarks/mesh.sh [OPTION of mesh run...]. Stays on loopback and needs no cluster. Asserts nothing.
# MESH names the command of a package, RUNS (5) how often it starts, and PORT (18080) the edge's port.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest RUNS=1
MESH=$(realpath "${MESH:-$CHECKOUT/mesh}") RUNS=${RUNS:-5} PORT=${PORT:-18080}
URL=http://127.0.0.1:$PORT/billing/hello
work=$(mktemp -d) pid=""
stop() { [ -z "$pid" ] || { kill "$pid" 2>/dev/null || true; wait "$pid" || true; }; pid=""; }
trap 'stop; rm -rf "$work"' EXIT
cd "$work"

peak_mib() { awk '/^VmHWM/ {sum += $2} END {printf "%d", sum / 1024}' "$@"; }

instances() { grep -o '"pid":[0-9]*' run/status.json | cut -d: -f2; }

# Prints the status files of each program and of its sandbox's processes, which stand between it and the mesh.
status_files() {
  local process
  for process in $(instances); do
    while [ "$process" != "$pid" ] && [ "$process" -gt 1 ]; do
      echo "/proc/$process/status"
      process=$(awk '/^PPid/ {print $2}' "/proc/$process/status")
    done
  done
}

CGO_ENABLED=0 go build -trimpath -o billing "$CHECKOUT/examples/spores/billing/main.go"
"$MESH" build -manifest "$CHECKOUT/examples/spores/billing/spore.json" -binary billing >/dev/null # a checkout also compiles what has changed
digest=$("$MESH" publish -spore out/billing-v0.1.0.spore | sed -n 's/^Digest: //p')
print_load
for run in $(seq "$RUNS"); do
  rm -rf run
  started=$(milliseconds)
  "$MESH" run -app billing -digest "$digest" -edge "127.0.0.1:$PORT" "$@" >output 2>&1 &
  pid=$!
  until curl -fs --noproxy '*' -o /dev/null "$URL"; do
    kill -0 "$pid" 2>/dev/null || { cat output >&2; exit 1; }
    sleep 0.05
  done
  took=$(($(milliseconds) - started)) first=$(peak_mib "/proc/$pid/status")
  answered=$(curl -s --noproxy '*' "$URL?[1-2000]" | grep -c 'Hello from billing')
  mapfile -t processes < <(status_files)
  echo "run $run: first answer after $took ms in $first MiB; $answered of 2000 answered, peak $(peak_mib "/proc/$pid/status") MiB" \
    "and $(peak_mib "${processes[@]}") MiB in $(instances | wc -l) instances (${#processes[@]} processes)"
  stop
done
