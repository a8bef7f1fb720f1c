#!/usr/bin/env bash
# Measures ./mandala up: on a new machine (empty caches, an empty Maven repository), with everything in the cache, and with nothing changed.
# Takes the local cluster down before and after, and leaves the caches of this user alone. Asserts nothing; takes about 20 minutes.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
work=$(mktemp -d "${TMPDIR:-/tmp}/mandala-up-XXXXXX")
trap '"$CHECKOUT/mandala" down >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
export MANDALA_CACHE=$work/cache MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$work/maven"

measure() { # what, command...
  local what=$1 log started=$EPOCHREALTIME; log=$(mktemp "$work/XXXXXX.log"); shift
  if ! "$@" >"$log" 2>&1; then tail -n 20 "$log" >&2; exit 1; fi
  awk -v what="$what" -v a="$started" -v b="$EPOCHREALTIME" 'BEGIN {printf "%-44s %6.1f s\n", what, b - a}'
}

# Files may go while du reads: the rest is being made.
measure_cache() { printf '%-44s %6s MB\n' "$1" "$(du -sm "$MANDALA_CACHE" 2>/dev/null | cut -f1)"; }

rest_is_made() { while [[ $("$CHECKOUT/mandala" status || true) == *"still being made"* ]]; do sleep 2; done; }

# By the cluster's own process ids: the machine may run another containerd.
kill_and_start() (
  for part in lib settings processes; do
    # shellcheck source=/dev/null
    . "$CHECKOUT/cluster/$part.sh"
  done
  end kubelet kube-apiserver etcd containerd
  "$CHECKOUT/mandala" up
)

"$CHECKOUT/cluster/stop.sh" 2>/dev/null
echo "load before: $(cut -d' ' -f1-3 /proc/loadavg), cores: $(nproc)"
measure "up, empty caches" "$CHECKOUT/mandala" up
measure_cache "the cache at READY"
measure "the README's push" "$CHECKOUT/mandala" agent push "$CHECKOUT/examples/hello-node" --project demo --name my-first
measure "the console's link, after that push" "$CHECKOUT/mandala" console --print
measure "the demo" "$CHECKOUT/mandala" demo
measure "the rest, in the background after it" rest_is_made
measure "up, nothing changed" "$CHECKOUT/mandala" up
measure "everything killed, up again" kill_and_start
measure "down" "$CHECKOUT/mandala" down
measure "up, everything in the cache" "$CHECKOUT/mandala" up
rest_is_made
measure_cache "the cache at the end"
