#!/usr/bin/env bash
# Adds metrics to the running local cluster, which the first agent did not need. Does nothing for what is there.
# Usage: complete.sh [prometheus] [metrics-server]      (default: both)
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings processes images control-plane node addons; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
export PATH=$BIN:$PATH:/usr/sbin:/sbin KUBECONFIG=$KUBECONFIG_FILE

[ -e "$STATE/checkout" ] || die "the local cluster does not run: start it with ./mandala up"
if is_of_earlier_release; then exit 0; fi # it has what it was made with
# shellcheck source=server-cluster.sh
if is_server; then . "$HERE/server-cluster.sh"; fi

add() { # name of an addon
  "$HERE/programs.sh" "$1"
  add_images "$1"
  apply_addons "$1"
}

# Changes with everything that decides what is added.
made_of() { find "$HERE" -path "$HERE/src" -prune -o -path "$HERE/target" -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 cat | sha256sum | cut -c1-12; }

[ "$#" -gt 0 ] || set -- prometheus metrics-server
for name; do
  [[ $name =~ ^(prometheus|metrics-server)$ ]] || die "usage: complete.sh [prometheus] [metrics-server]"
  if ! is_server && [ "$(cat "$STATE/complete-$name" 2>/dev/null)" = "$(made_of)" ]; then continue; fi
  with_progress "adding $name to the cluster" add "$name"
  made_of >"$STATE/complete-$name"
  [ "$name" != metrics-server ] || rm -rf "$CACHE/go" || true # It is the last program to compile. Another command that compiles now may fail, and works when repeated.
done
