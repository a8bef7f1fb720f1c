#!/usr/bin/env bash
# Puts the images that only end-to-end tests need into the running local cluster: an ACME server and a builder with buildpacks.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings images registry; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

"$HERE/programs.sh" pebble lifecycle
"$HERE/service-images.sh" pebble buildpacks
"$HERE/import-images.sh" "$IMAGES"/service-{pebble,buildpacks}
push_to_registry "$REGISTRY/mandala/buildpacks:1"
