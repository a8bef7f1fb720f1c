#!/usr/bin/env bash
# Like provide-images.sh, also for the images that only tests need: an ACME server and a builder with buildpacks.
# Usage: provide-test-images.sh NAME:TAG...
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

[[ " $* " != *" pebble:"* ]] || "$HERE/programs.sh" pebble
[[ " $* " != *" buildpacks:"* ]] || "$HERE/programs.sh" lifecycle
"$HERE/provide-images.sh" "$@"
