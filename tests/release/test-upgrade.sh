#!/usr/bin/env bash
# Proves that tenants of an earlier release survive an upgrade, the way back, and a restore. It replaces the local cluster.
# Usage: tests/release/test-upgrade.sh [COMMIT]      prints one line per check; exit code 0 when all hold.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/upgrade.sh"
EARLIER=${1:-$FIRST_RELEASE}
EARLIER_CACHE=$CACHE/releases/$EARLIER # a release never changes, so it is compiled once
EARLIER_TOOLS=earlier/dev; [ "$EARLIER" != "$FIRST_RELEASE" ] || EARLIER_TOOLS=earlier
PAYER_KEY=$(openssl rand -hex 32)

# The shared steps call "mandala", so this decides whose command line they use.
release=earlier
mandala() {
  if [ "$release" = earlier ]; then MANDALA_CACHE=$EARLIER_CACHE "$WORK/earlier/mandala" "$@"; else packaged_mandala "$@"; fi
}

helm() { "$WORK/package/tools/helm" --namespace "$NAMESPACE" "$@"; }

# Its command line would make them again in its own cache, from the same packages.
use_our_language_images() {
  local script=$EARLIER_TOOLS/local-cluster/provide-language.sh
  # shellcheck disable=SC2016
  [ ! -f "$script" ] || printf 'MANDALA_CACHE=%q exec %q "${1/-/:}" "${1/-/:}-build"\n' "$CACHE" "$HERE/provide-images.sh" >"$script"
}

build_earlier_release() {
  mkdir -p "$EARLIER_CACHE"
  archive_image "$CACHE/images/base-debian" "$EARLIER_CACHE/debian.tar" && archive_image "$CACHE/images/service-llama" "$EARLIER_CACHE/llama.tar" || return 1
  check_out "$EARLIER" && use_our_language_images && mandala --help &&
    MANDALA_CACHE=$EARLIER_CACHE IMAGES_BASE="$EARLIER_CACHE/debian.tar!$REGISTRY/mandala/debian:1" \
      IMAGES_LLAMA_BASE="$EARLIER_CACHE/llama.tar!$REGISTRY/mandala/llama:1" "$EARLIER_TOOLS/images/build.sh" >earlier.images
}

# As its "mandala up" did it.
install_earlier_release() {
  local name reference file settings=() references=("$REGISTRY"/mandala/{debian,node,python,jre,nginx}:1)
  while read -r name reference file; do
    "$HERE/import-images.sh" "$file" || return 1
    settings+=(--set "images.$name=$reference") references+=("$reference")
  done <earlier.images
  "$EARLIER_TOOLS/local-cluster/host-settings.sh" >earlier-host.yaml &&
    helm install mandala earlier/charts/mandala --create-namespace --wait -f earlier/charts/mandala/values-local.yaml -f earlier-host.yaml "${settings[@]}" &&
    push_to_registry "${references[@]}"
}

serve_model() {
  packaged_mandala node test-model tiny.gguf && mandala project create models &&
    mandala runner create tiny --project models --model-id tiny --model tiny.gguf --cpu 100m --memory 512Mi --price-in 100 --price-out 500
}

# Prints the answer to a request signed by the published SDK, whose wallet pays what it is asked for.
signed_post() { # path, JSON
  local answer
  answer=$(grep -m1 '^{"id":1' < <({ jq -nc --arg path "$1" --arg body "$2" '{id: 1, method: "POST", $path, $body, headers: {"content-type": "application/json"}}'; sleep 30; } |
    node clients/auth-fetch.mjs @bsv/sdk "http://localhost:$BRIDGE_PORT" "$PAYER_KEY" pays)) &&
    jq -er 'if .status == 200 then .body else halt_error end' <<<"$answer"
}

pay() { signed_post "/api/v1/project/$(cat payer.project)/pay" "{\"amount\": $1}"; }

create_payer() {
  mkdir clients && cp "$CHECKOUT"/services/bridge/src/test/clients/{*.mjs,package*.json} clients && npm ci --prefix clients --ignore-scripts &&
    signed_post /api/v1/register '{"email": "payer@example.com"}' &&
    signed_post /api/v1/project/create '{"name": "payer", "network": "testnet"}' | jq -er .projectId >payer.project && eventually pay 1234
}

# Another payment adds to the first, which is booked once.
pays_again() { # satoshis
  eventually pay "$1" && signed_post "/api/v1/project/$(cat payer.project)/billing/stats" '{}' | jq '.records[].amount_sats | tonumber | floor' | tee amounts &&
    [ "$(grep -cx 1234 amounts)" = 1 ] && [ "$(grep -cx "$1" amounts)" = 1 ]
}

# As docs/providers/upgrade.md says it.
upgrade() {
  release=current
  [ -f mandala.yaml ] || helm get values mandala --output yaml >mandala.yaml
  install
}

roll_back() { release=earlier; helm rollback mandala 1 --wait --timeout 10m; }

check_release() { # when, satoshis
  check_upgraded_tenant "$1"
  check "$1, the tenant with a key pays again" pays_again "$2"
}

restore_into_an_empty_cluster() { mandala backup create backup && rm mandala.yaml && start_empty_cluster && install && mandala backup restore backup; }

require "the package is built" build_package
require "release $EARLIER is built" build_earlier_release
require "an empty cluster starts" start_empty_cluster
require "it gets metrics" "$HERE/complete.sh"
require "and the images of languages and servers" "$HERE/provide-images.sh" {node,python,jre,nginx}:1
require "release $EARLIER is installed" install_earlier_release
require "it serves a model" serve_model
require "a tenant gets an agent with MySQL, a spore, a job and a key" create_tenant package/examples
require "a tenant with a key pays" create_payer
require "their identity and receipts are noted" remember
require "it is upgraded" upgrade
check_release "after the upgrade" 2001
require "it is rolled back" roll_back
check_release "after the rollback" 2002
require "it is upgraded again" upgrade
check_release "after the second upgrade" 2003
require "its backup is restored into an empty cluster" restore_into_an_empty_cluster
check_release "after the restore" 2004
end_checks
