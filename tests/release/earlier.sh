# Builds the released commit in EARLIER, installs it into an empty cluster, and gives it tenants. Sourced, not run.
# shellcheck shell=bash
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/upgrade.sh"
for part in access application git-source oauth postgres; do
  # shellcheck source=/dev/null
  . "$CHECKOUT/tests/release/$part.sh"
done
trap 'stop_git_server; rm -rf "$WORK"' EXIT
# The first two releases lay out their caches in other ways.
case $EARLIER in
  "$FIRST_RELEASE"*) EARLIER_CACHE=$CACHE/releases/$EARLIER EARLIER_TOOLS=earlier EARLIER_CLUSTER=earlier/local-cluster ;;
  4ab611b*) EARLIER_CACHE=$CACHE/releases/$EARLIER EARLIER_TOOLS=earlier/dev EARLIER_CLUSTER=earlier/dev/local-cluster ;;
  *) EARLIER_CACHE=$CACHE EARLIER_TOOLS=earlier/dev EARLIER_CLUSTER=earlier/cluster ;;
esac
is_at_least() { git -C "$CHECKOUT" merge-base --is-ancestor "$1" "$EARLIER"; } # commit
# PostgreSQL, Git, tokens, passkeys and prices came with the third release.
has_format_3() { is_at_least aafff766; }
# Plan files, applications' versions, OAuth grants, reservations and invitations came with 0.1.0.
has_format_4() { is_at_least d252304c; }
# Notices and models that sleep came with 0.2.0.
has_format_5() { ! git -C "$CHECKOUT" merge-base --is-ancestor "$EARLIER" d252304c; }

PAYER_KEY=$(openssl rand -hex 32)
find_npm

# The shared steps call "mandala", so this decides whose command line they use.
release=earlier
mandala() {
  if [ "$release" = earlier ]; then MANDALA_CACHE=$EARLIER_CACHE "$WORK/earlier/mandala" "$@"; else packaged_mandala "$@"; fi
}

helm() { "$BIN/helm" --namespace "$NAMESPACE" "$@"; }

# Its command line would make them again in its own cache, from the same packages.
use_our_language_images() {
  local script=$EARLIER_CLUSTER/provide-language.sh
  # shellcheck disable=SC2016
  [ ! -f "$script" ] || printf 'MANDALA_CACHE=%q exec %q "${1/-/:}" "${1/-/:}-build"\n' "$CACHE" "$HERE/provide-images.sh" >"$script"
}

build_in_its_own_cache() {
  mkdir -p "$EARLIER_CACHE"
  archive_image "$CACHE/images/base-debian" "$EARLIER_CACHE/debian.tar" && archive_image "$CACHE/images/service-llama" "$EARLIER_CACHE/llama.tar" || return 1
  check_out "$EARLIER" && use_our_language_images && mandala --help &&
    MANDALA_CACHE=$EARLIER_CACHE IMAGES_BASE="$EARLIER_CACHE/debian.tar!$REGISTRY/mandala/debian:1" \
      IMAGES_LLAMA_BASE="$EARLIER_CACHE/llama.tar!$REGISTRY/mandala/llama:1" "$EARLIER_TOOLS/images/build.sh" >earlier.images
}

# The cache names programs and images by their sources, so nothing is built twice. Base images come from our recipes alone,
# because the release's would replace the current ones.
build_in_our_cache() {
  local script
  check_out "$EARLIER" || return 1
  for script in {base,service,provide}-images.sh; do printf '#!/usr/bin/env bash\nexec %q "$@"\n' "$HERE/$script" >"$EARLIER_CLUSTER/$script"; done
  "$EARLIER_TOOLS/images/build.sh" --layouts >earlier.images
}

build_earlier_release() { if [ "$EARLIER_CACHE" = "$CACHE" ]; then build_in_our_cache; else build_in_its_own_cache; fi; }

# As its "mandala up" did it.
install_earlier_release() {
  local name reference file settings=() references=("$REGISTRY"/mandala/{debian,node,python,jre,nginx}:1)
  while read -r name reference file; do
    "$HERE/import-images.sh" "$file" || return 1
    settings+=(--set "images.$name=$reference") references+=("$reference")
  done <earlier.images
  ! has_format_3 || settings+=(-f git.yaml --set "images.postgres.18=$REGISTRY/mandala/postgres-with-user:18")
  "$EARLIER_CLUSTER/host-settings.sh" >earlier-host.yaml &&
    helm install mandala earlier/charts/mandala --create-namespace --wait -f earlier/charts/mandala/values-local.yaml -f earlier-host.yaml "${settings[@]}" &&
    push_to_registry "${references[@]}"
}

serve_model() {
  local sleep=()
  ! has_format_5 || sleep=(--sleep-after 7d)
  "$CHECKOUT/mandala" node test-model tiny.gguf && mandala project create models &&
    mandala runner create tiny --project models --model-id tiny --model tiny.gguf --cpu 100m --memory 512Mi --price-in 100 --price-out 500 "${sleep[@]}"
}

# Prints the answer to a request signed by the published SDK, whose wallet pays what it is asked for.
signed_post() { # path, JSON
  local answer
  # The client outlives its answer, so a caller that reads all errors would wait for it.
  answer=$(grep -m1 '^{"id":1' < <(exec 2>client.log; { jq -nc --arg path "$1" --arg body "$2" '{id: 1, method: "POST", $path, $body, headers: {"content-type": "application/json"}}'; sleep 30; } |
    node clients/auth-fetch.mjs @bsv/sdk "http://localhost:$BRIDGE_PORT" "$PAYER_KEY" pays)) || { cat client.log >&2; return 1; }
  jq -er 'if .status == 200 then .body else halt_error end' <<<"$answer"
}

pay() { signed_post "/api/v1/project/$(cat payer.project)/pay" "{\"amount\": $1}"; }

create_payer() {
  mkdir clients && cp "$CHECKOUT"/services/bridge/src/test/clients/{*.mjs,package*.json} clients && npm ci --prefix clients --ignore-scripts &&
    signed_post /api/v1/register '{"email": "payer@example.com"}' &&
    signed_post /api/v1/project/create '{"name": "payer", "network": "testnet"}' | jq -er .projectId >payer.project && eventually pay 1234
}

has_a_notice() { mandala project notices kept | grep -F "Agent failing"; }

get_a_notice() {
  mkdir failing && echo "process.exit(1)" >failing/index.js && mandala agent push failing --project kept --name failing --schedule "* * * * *" &&
    eventually has_a_notice && mandala agent delete failing --project kept
}

run_earlier_release() {
  echo "build: {allowedCidrs: [$NODE_IP/32]}" >git.yaml
  require "release $EARLIER is built" build_earlier_release
  require "an empty cluster starts" start_empty_cluster
  require "it gets metrics" "$HERE/complete.sh"
  require "and the images of languages and servers" "$HERE/provide-images.sh" {node,python,jre,nginx}:1
  require "release $EARLIER is installed" install_earlier_release
  require "it serves a model" serve_model
  require "a tenant gets an agent with MySQL, a spore, a job and a key" create_tenant "$CHECKOUT/examples"
  require "a tenant with a key pays" create_payer
  if has_format_3; then
    require "the first tenant gets rows in PostgreSQL" create_postgres_agent earlier/tests/src/test/resources/e2e/shop
    require "a Git server starts" start_git_server
    require "the tenant gets an agent from it" create_git_agent
    require "and a token, an agent for members and one with a price" create_restricted_agents earlier/examples
    require "and earns from a call" charges_a_call
    require "and adds a passkey" create_passkey
  fi
  if has_format_4; then
    require "and gives an OAuth client a grant" create_grant
    require "and earns from calls that come at once" charges_reserved_calls
    require "and pushes an application with a plan file" create_application
  fi
  ! has_format_5 || require "and gets a notice of a failed run" get_a_notice
}
