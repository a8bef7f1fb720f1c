#!/usr/bin/env bash
# Stores language images in the local cluster's registry under the names of Docker Hub, so that a Dockerfile builds unchanged where nothing can be pulled.
# Usage: public-images.sh NAME[:TAG]...      for example: public-images.sh node:22-slim python:3.12-slim-bookworm golang:1.25
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings images debian conda language-layers languages registry public-names public-paths; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
MIRROR=$REGISTRY/mandala/public

link_layer() { # layout, folder of an image, its file that describes the layer
  ln -f "$2/blobs/sha256/$(cut -d' ' -f2 "$2/$3")" "$1/blobs/sha256/"; cat "$2/$3"
}

file_of() { echo "$1/blobs/sha256/$(cut -d' ' -f2 <<<"$2")"; } # layout, the line that describes a layer

make_image() { # target folder
  local WORK=$IMAGES/.public layout upper layers language variables SETTINGS=("\"Cmd\":[\"$COMMAND\"]") FIRST_ON_PATH=""
  layout=$WORK/layout upper=$WORK/upper
  make_work "$WORK"; umask 022; mkdir -p "$upper/usr/local/bin"
  layers=$(layout_on "$layout" "$IMAGES/$(debian_image)")
  replace_users "$upper" "$(file_of "$layout" "$layers")" "${USERS[@]}"
  if [ -z "$IS_SLIM" ]; then
    layers+=$'\n'$(link_layer "$layout" "$IMAGES/$(shared_layers)" compilers)
    ENVIRONMENT+=("${BUILD_ENVIRONMENT[@]}")
  fi
  if [ -n "$LANGUAGE" ]; then
    language=$(link_layer "$layout" "$IMAGES/$(run_image)" language) layers+=$'\n'$language
    "paths_of_$LANGUAGE" "$upper" "$(file_of "$layout" "$language")"
  fi
  layers+=$'\n'$(layout_layer "$layout" "$upper")
  variables=$(printf '"%s",' "PATH=$FIRST_ON_PATH/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" "${ENVIRONMENT[@]}")
  layout_image "$layout" "$MIRROR/$PUBLIC_NAME" "$(list "\"Env\":[${variables%,}]" "${SETTINGS[@]}")" "network.mandala.stand-in=$PUBLIC_NAME" "$layers"
  layout_end "$layout" "$1"
}

store() ( # NAME[:TAG]
  find_public_image "$1"
  if [ -z "$LANGUAGE" ]; then "$HERE/base-images.sh" debian
  elif [ -n "$IS_SLIM" ]; then "$HERE/language-images.sh" "$NAME"
  else "$HERE/language-images.sh" "$NAME-build"; fi
  exec 9>"$IMAGES/.public.lock"; flock 9
  make_work "$IMAGES/.public-result"
  with_progress "making a stand-in for $PUBLIC_NAME" make_image "$IMAGES/.public-result/image"
  "$HERE/import-images.sh" "$IMAGES/.public-result/image"
  push_to_registry "$MIRROR/$PUBLIC_NAME"
  echo "$PUBLIC_NAME is Debian 13${LANGUAGE:+ with $TITLE $(full_version)}"
)

is_mirror_set() {
  "$BIN/kubectl" --kubeconfig "$KUBECONFIG_FILE" -n "$NAMESPACE" get configmaps -o yaml | grep -F "$MIRROR" >/dev/null
}

[ "$#" -gt 0 ] || die "usage: public-images.sh NAME[:TAG]..., for example node:22-slim"
for name; do (find_public_image "$name"); done
[ "$(id -u)" = 0 ] || die "the local cluster takes images from root alone: run this with sudo"
if [ ! -S "$CONTAINERD_SOCKET" ] || ! has_registry; then die "the local cluster does not run: start it with ./mandala up"; fi
for name; do store "$name"; done
is_mirror_set || say "builds use these images after: ./mandala up --set images.mirror=$MIRROR"
