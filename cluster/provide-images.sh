#!/usr/bin/env bash
# Puts images into the running local cluster: its node, and its registry if that is installed. Makes them if they are missing, and does
# nothing when they are there.
# Usage: provide-images.sh NAME:TAG...      for example: provide-images.sh redis:8 python:3.13 python:3.13-build
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings images debian conda language-layers languages registry; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

# Sets KIND and RECIPE: "KIND-images.sh RECIPE" makes the image, as $IMAGES/KIND-RECIPE.
find_recipe() { # NAME:TAG
  RECIPE=${1%:*}
  [[ $1 =~ ^[a-z-]+:[0-9a-z.-]+$ ]] || die "'$1' names no image: say for example python:3.13"
  if [[ $1 =~ ^(debian|node|python|jre):1$ ]]; then KIND=base
  elif grep -qswF "IMAGE=mandala/$1" "$HERE/services/$RECIPE.sh"; then KIND=service
  else KIND=language RECIPE=${1/:/-}; find_language "${RECIPE%-build}"; fi
}

provide() ( # NAME:TAG
  find_recipe "$1"
  if is_of_earlier_release && [ "$KIND" != language ]; then return; fi # it keeps the images that it was made with
  exec 9>"$IMAGES/.provide-$KIND-$RECIPE.lock"
  flock -n 9 || { say "waiting for another command that makes the image $1"; flock 9; }
  "$HERE/$KIND-images.sh" "$RECIPE" 9>&-
  layout=$IMAGES/$KIND-$RECIPE reference=$REGISTRY/mandala/$1
  "$HERE/import-images.sh" "$layout"
  if has_registry && [ "$(digest_in_registry "$1")" != "sha256:$(manifest_of "$layout" "$reference")" ]; then push_to_registry "$reference"; fi
)

[ "$#" -gt 0 ] || die "usage: provide-images.sh NAME:TAG..., for example python:3.13"
for name; do (find_recipe "$name"); done
[ "$(id -u)" = 0 ] || die "the local cluster takes images from root alone: run this with sudo"
[ -S "$CONTAINERD_SOCKET" ] || die "the local cluster does not run: start it with ./mandala up"
mkdir -p "$IMAGES"
for name; do provide "$name"; done
