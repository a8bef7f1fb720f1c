#!/usr/bin/env bash
# Proves that tenants of an earlier release survive an upgrade and the way back. It replaces the local cluster.
# Usage: tests/release/test-upgrade.sh [COMMIT [--restore]]      prints one line per check; exit code 0 when all hold.
#   --restore   then upgrades again, backs up to a bucket, and restores onto three nodes of an empty cluster; then restores
#               a backup that the earlier release made. It is for aafff766 and later.
set -euo pipefail
EARLIER=${1:-45642b3}
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/earlier.sh"
[ "$#" -lt 2 ] || { [ "${*:2}" = --restore ] && has_format_3; } || die "the only option is --restore, for aafff766 and later"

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

back_up_before_the_upgrade() { mandala backup create earlier-backup && cp receipts earlier-receipts && cp calls.json earlier-calls.json; }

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
  has_format_3 || return 0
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

require "the package is built" build_package
run_earlier_release
require "their identity and receipts are noted" remember
[ "$#" -lt 2 ] || require "the release makes a backup, as before any upgrade" back_up_before_the_upgrade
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
if [ "${2:-}" = --restore ]; then
  require "it is upgraded again" upgrade
  check_release "after the second upgrade" 2003
  # shellcheck source=/dev/null
  . "$CHECKOUT/tests/release/restore.sh"
  check_backups
  check_restore
  check_earlier_backup
fi
end_checks
