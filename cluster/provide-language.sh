#!/usr/bin/env bash
# Puts the images of programming languages into the running local cluster: its registry and its node. Makes them if they are missing, and
# does nothing when they are there.
# Usage: provide-language.sh [LANGUAGE-VERSION...]      (default: those that most programs use)
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings images debian conda language-layers languages registry; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

references() { echo "$REGISTRY/mandala/$LANGUAGE:$VERSION" "$REGISTRY/mandala/$LANGUAGE:$VERSION-build"; }

# What the registry has under these names, by the files of its volume: who asks the registry itself needs a login.
registry_has_them() {
  local reference manifest tags
  tags=$(echo "$STATE/volumes"/pvc-*_"$NAMESPACE"_mandala-registry/docker/registry/v2/repositories/mandala/"$LANGUAGE"/_manifests/tags)
  for reference in $(references); do
    manifest=$(manifest_of "$IMAGES/$(language_images)" "$reference") || return 1
    [ "$(cat "$tags/${reference##*:}/current/link" 2>/dev/null)" = "sha256:$manifest" ] || return 1
  done
}

node_has_them() {
  local reference present; present=$("$BIN/ctr" images ls --quiet)
  for reference in $(references); do grep -qxF "$reference" <<<"$present" || return 1; done
}

provide() ( # LANGUAGE-VERSION
  find_language "$1"
  if registry_has_them && node_has_them; then return; fi
  exec 9>"$IMAGES/.provide-$NAME.lock"
  flock -n 9 || { say "waiting for another command that makes the images of $TITLE $VERSION"; flock 9; }
  "$HERE/language-images.sh" "$NAME" 9>&-
  with_progress "giving the images of $TITLE $VERSION to the cluster" give
)

give() {
  local references; read -r -a references < <(references)
  "$HERE/import-images.sh" "$IMAGES/$(language_images)"
  push_to_registry "${references[@]}"
}

names=("$@"); [ "$#" -gt 0 ] || names=("${USUAL_LANGUAGES[@]}")
for name in "${names[@]}"; do (find_language "$name"); done
[ "$(id -u)" = 0 ] || die "the local cluster takes images from root alone: run this with sudo"
[ -S "$CONTAINERD_SOCKET" ] || die "the local cluster does not run: start it with ./mandala up"
mkdir -p "$IMAGES"
for name in "${names[@]}"; do provide "$name"; done
