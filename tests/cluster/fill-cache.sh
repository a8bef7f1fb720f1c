#!/usr/bin/env bash
# Makes the programs and images that a cluster and its end-to-end tests need, without a cluster. Does nothing for what is in the cache.
# It runs beside other tests and takes only the processor time that they leave.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings languages; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
if is_server || is_of_earlier_release; then exit 0; fi # their caches hold other images
renice --priority 19 --pid $$ >/dev/null

# In the order in which they are needed.
"$HERE/programs.sh"
"$HERE/base-images.sh"
"$HERE/programs.sh" metrics-server lifecycle
"$HERE/service-images.sh" nginx redis mongo buildah pebble buildpacks
"$HERE/language-images.sh" "${USUAL_LANGUAGES[@]}"
