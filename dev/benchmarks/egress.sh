#!/usr/bin/env bash
# Measures the egress proxy beside the direct call, on loopback: calls on a kept connection, the delay of events, and its memory.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib conda go; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
CGO_ENABLED=0 GOTOOLCHAIN=local "$(find_go)/go" -C "$HERE/../services/egress" test -gcflags "$SHORT_BUILD" -trimpath -vet=off -run '^$' -bench . -benchtime 1x
