#!/usr/bin/env bash
# Proves that tenants of an earlier release survive an upgrade, the way back, and a restore. It replaces the local cluster.
# Usage: tests/release/test-upgrade.sh [COMMIT]      prints one line per check; exit code 0 when all hold.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/upgrade.sh"
for part in access application git-source oauth postgres; do
  # shellcheck source=/dev/null
  . "$CHECKOUT/tests/release/$part.sh"
done
trap 'stop_git_server; rm -rf "$WORK"' EXIT
EARLIER=${1:-$FIRST_RELEASE}
# The first two releases lay out their caches in other ways, and their tenants have no PostgreSQL, Git, tokens, passkeys or prices.
case $EARLIER in
  "$FIRST_RELEASE"*) EARLIER_CACHE=$CACHE/releases/$EARLIER EARLIER_TOOLS=earlier EARLIER_CLUSTER=earlier/local-cluster TENANT=basic ;;
  4ab611b*) EARLIER_CACHE=$CACHE/releases/$EARLIER EARLIER_TOOLS=earlier/dev EARLIER_CLUSTER=earlier/dev/local-cluster TENANT=basic ;;
  *) EARLIER_CACHE=$CACHE EARLIER_TOOLS=earlier/dev EARLIER_CLUSTER=earlier/cluster TENANT=full ;;
esac
# Plan files, applications' versions, OAuth grants, reservations and invitations came with 0.1.0.
has_format_4() { git -C "$CHECKOUT" merge-base --is-ancestor d252304c "$EARLIER"; }

PAYER_KEY=$(openssl rand -hex 32)
find_npm

# The shared steps call "mandala", so this decides whose command line they use.
release=earlier
mandala() {
  if [ "$release" = earlier ]; then MANDALA_CACHE=$EARLIER_CACHE "$WORK/earlier/mandala" "$@"; else packaged_mandala "$@"; fi
}

helm() { "$WORK/package/tools/helm" --namespace "$NAMESPACE" "$@"; }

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
  [ "$TENANT" = basic ] || settings+=(-f git.yaml --set "images.postgres.18=$REGISTRY/mandala/postgres-with-user:18")
  "$EARLIER_CLUSTER/host-settings.sh" >earlier-host.yaml &&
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
  [ -f mandala.yaml ] || helm get values mandala --output yaml | sed 's/postgres-with-user/postgres/' >mandala.yaml
  install
}

roll_back() { packaged_mandala rollback --to 1 && release=earlier; }

# Any write of another chart would change the label.
installed_objects() {
  kubectl --namespace "$NAMESPACE" get crd,deployments,statefulsets,configmaps,secrets,clusterroles,validatingadmissionpolicies --selector helm.sh/chart --output json |
    jq -er '.items[] | "\(.kind) \(.metadata.name) \(.metadata.generation) \(.metadata.labels["helm.sh/chart"])"'
}

refuses_and_changes_nothing() { # sentence, command...
  installed_objects >objects.before && refuses "$@" && installed_objects | diff objects.before -
}

# The keys are those of the private keys 1 and 2.
invite() {
  local owner=0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798 guest=02c6047f9441ed7d6d3045406e95c07cd85c778e4b8cef3ca7abac09b95c709ee5
  kubectl get project models --output json | jq '{spec: {admins: .spec.admins}}' >admins.json &&
    kubectl patch project models --type merge --patch "$(jq -n --arg owner "$owner" --arg guest "$guest" \
      '{spec: {admins: [{identityKey: $owner, role: "owner"}, {identityKey: $guest, role: "viewer", invitedBy: $owner}]}}')"
}

has_the_invitation() { kubectl get project models --output 'jsonpath={.spec.admins[*].invitedBy}' | grep .; }

withdraw_invitation() { kubectl patch project models --type merge --patch-file admins.json; }

has_waited_for_the_network() {
  kubectl -n mandala-project-kept get pods --field-selector status.phase=Running --output json |
    jq -e '.items | length > 0 and all(.spec.initContainers[0].name == "network")'
}

check_release() { # when, satoshis
  check_upgraded_tenant "$1"
  [ "$release" = earlier ] || check "$1, every running pod of the tenant has waited for its network" eventually has_waited_for_the_network
  check "$1, the tenant with a key pays again" pays_again "$2"
  [ "$TENANT" = full ] || return 0
  check "$1, PostgreSQL has every row and takes another" keeps_its_rows
  check "$1, the agent from Git answers" eventually serves_the_last_commit
  check "$1, its webhook deploys a new commit" follows_a_commit "committed $1"
  check "$1, the token reads the project" eventually token_reads_the_project
  check "$1, the passkey signs in as the project's owner" eventually passkey_signs_in
  check "$1, the agent for members admits a member and refuses strangers" admits_only_members
  check "$1, the agent with a price answers 402, charges a call, and has every receipt" charges_a_call
  has_format_4 || return 0
  check "$1, the application has its versions and what its plan file states" keeps_its_application
  check "$1, the OAuth client refreshes its grant and calls the agent" grant_opens_the_agent
}

restore_into_an_empty_cluster() {
  mandala backup create backup && rm mandala.yaml && stop_git_server && start_empty_cluster || return 1
  if [ "$TENANT" = full ]; then start_git_server && install -f git.yaml; else install; fi && mandala backup restore backup
}

echo "build: {allowedCidrs: [$NODE_IP/32]}" >git.yaml
require "the package is built" build_package
require "release $EARLIER is built" build_earlier_release
require "an empty cluster starts" start_empty_cluster
require "it gets metrics" "$HERE/complete.sh"
require "and the images of languages and servers" "$HERE/provide-images.sh" {node,python,jre,nginx}:1
require "release $EARLIER is installed" install_earlier_release
require "it serves a model" serve_model
require "a tenant gets an agent with MySQL, a spore, a job and a key" create_tenant package/examples
require "a tenant with a key pays" create_payer
if [ "$TENANT" = full ]; then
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
require "their identity and receipts are noted" remember
require "it is upgraded" upgrade
check_release "after the upgrade" 2001
require "Helm alone cannot go back" refuses_and_changes_nothing "mandala rollback" helm rollback mandala 1
require "a project invites a key" invite
if has_format_4; then
  require "it is rolled back" roll_back
  check "after the rollback, the invitation is still open" has_the_invitation
else
  require "the rollback names the invitation and stops" refuses_and_changes_nothing "models .*invitedBy" packaged_mandala rollback --to 1
  require "the invitation is withdrawn" withdraw_invitation
  require "it is rolled back" roll_back
  check "after the rollback, an invitation is refused" refuses "invitedBy is not available" invite
fi
check_release "after the rollback" 2002
require "it is upgraded again" upgrade
check_release "after the second upgrade" 2003
require "its backup is restored into an empty cluster" restore_into_an_empty_cluster
check_release "after the restore" 2004
end_checks
