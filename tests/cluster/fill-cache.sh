#!/usr/bin/env bash
# Makes the programs and images that every installation for tests needs, without a cluster. Does nothing for what is in the cache.
# It runs beside other tests and takes only the processor time that they leave.
# Usage: fill-cache.sh [--core]      --core leaves out what the core's journey does not need
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings facts; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
if is_server || is_of_earlier_release; then exit 0; fi # their caches hold other images
renice --priority 19 --pid $$ >/dev/null

# In the order in which they are needed.
"$HERE/packages.sh"
"$HERE/programs.sh"
make_node_image
"$HERE/service-images.sh" mysql llama
[ "${1:-}" != --core ] || exit 0
"$HERE/programs.sh" metrics-server
"$HERE/base-images.sh" node python
