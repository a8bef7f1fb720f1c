#!/usr/bin/env bash
# Runs measure-volumes.sh every minute. start.sh runs it beside the cluster.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings processes; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
export PATH=$BIN:$PATH KUBECONFIG=$KUBECONFIG_FILE

while sleep 5 && pid_of node >/dev/null && [ -d "$HERE" ]; do
  [ "$SECONDS" -ge 60 ] || continue
  SECONDS=0
  for folder in "$STATE"/volumes "$STATE"/workers/*/volumes; do
    if pid_of kube-apiserver >/dev/null && [ -d "$folder" ]; then "$HERE/measure-volumes.sh" "$folder" || true; fi
  done
done
