#!/usr/bin/env bash
# Prints the path of the static program init for this machine, which it compiles once for each state of its sources.
set -euo pipefail
SOURCE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
HERE=$(cd "$SOURCE/../../cluster" && pwd)
for part in lib conda go; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

provide_static_program "$SOURCE" "the init of programs"
