#!/usr/bin/env bash
# Creates what the cluster tests share, as ./mandala up does: the projects demo and models, and the Runner tiny. It changes none that exists.
# Usage: KUBECONFIG=FILE create-fixtures.sh
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
: "${KUBECONFIG:?must name the cluster}"

mandala() { "$CHECKOUT/mandala" "$@"; }

projects=$(mandala project list --output name)
for project in demo models; do
  grep -qx "$project" <<<"$projects" || mandala project create "$project"
done

runners=$(mandala runner list --project models --output name)
if ! grep -qx tiny <<<"$runners"; then
  work=$(mktemp -d); trap 'rm -rf "$work"' EXIT
  mandala node test-model "$work/tiny.gguf"
  mandala runner create tiny --project models --model-id tiny --model "$work/tiny.gguf" --cpu 100m --memory 512Mi --price-in 100 --price-out 500
fi
