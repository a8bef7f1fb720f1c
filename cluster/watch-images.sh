#!/usr/bin/env bash
# Provides each image that the local registry is asked for and lacks. The kubelet, the operator and builds all try again, so this serves
# clients that cannot run provide-images.sh first, such as kubectl. start.sh runs it beside the cluster.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings processes registry; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

requested_images() {
  "$BIN/kubectl" --kubeconfig "$KUBECONFIG_FILE" -n "$NAMESPACE" logs deployment/mandala-registry --follow --since 10s 2>/dev/null |
    grep --line-buffered -oE '"/v2/mandala/[a-z]+/manifests/[0-9.]{1,5}(-build)?"' | sed -u 's|"/v2/mandala/||; s|/manifests/|:|; s|"||'
}

while sleep 5 && pid_of node >/dev/null && [ -d "$HERE" ]; do
  if ! pid_of kube-apiserver >/dev/null || ! has_registry; then continue; fi
  while read -r image; do
    # A stop of the cluster kills this, and the mounts of a half-made image end with their namespace.
    [ -n "$(digest_in_registry "$image")" ] || unshare --mount "$HERE/provide-images.sh" "$image" </dev/null || true
  done < <(requested_images)
done
