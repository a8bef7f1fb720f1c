#!/usr/bin/env bash
# Runs a released commit, and keeps what it stored and printed for the package tests.released. It replaces the local cluster.
# Usage: tests/release/write-fixture.sh COMMIT      writes tests/src/test/resources/released/COMMIT.tar.gz
set -euo pipefail
EARLIER=${1:?usage: tests/release/write-fixture.sh COMMIT}
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/earlier.sh"
# shellcheck source=/dev/null
. "$CHECKOUT/tests/release/standalone.sh"
FIXTURE=$WORK/fixture
REMOTE=(--remote "http://localhost:$BRIDGE_PORT")

# The files of this user's command line go into the fixture.
as_user() { XDG_CONFIG_HOME=$FIXTURE/config "$@"; }

# The test runs the same arguments, and expects every field of this output.
record() { # arguments of mandala
  local output
  output=$(as_user mandala "$@" --output json) || { echo "failed: mandala $*"; return 1; }
  printf '%s\n' "$@" | jq -Rnc --slurpfile output <(echo "$output") '{arguments: [inputs], $output}' >>"$FIXTURE/commands.jsonl"
}

push_with_a_key() {
  as_user mandala login "${REMOTE[@]}" && as_user mandala project create own "${REMOTE[@]}" && write_program "$FIXTURE/program" "pushed with a key" &&
    eventually as_user mandala agent push "$FIXTURE/program" --project own --name own -e GREETING=hello "${REMOTE[@]}"
}

has_no_pods() { [ -z "$(kubectl -n "$NAMESPACE" get pods --selector "app.kubernetes.io/component=$1" -o name)" ]; } # component

stop_process() { kubectl -n "$NAMESPACE" scale deployment "mandala-$1" --replicas 0 && eventually has_no_pods "$1"; } # component

record_commands() {
  local project job
  for project in kept "$(cat payer.project)"; do record ledger show "$project" && record ledger entries "$project" --limit 1000 || return 1; done
  job=$(kubectl -n mandala-project-kept get inferencejobs -o 'jsonpath={.items[0].metadata.name}') &&
    record ledger export kept && record ledger verify kept && record ledger prices && record ledger wallets &&
    record key list --project kept && record job receipt "$job" --project kept &&
    record agent releases guestbook --project kept &&
    record login "${REMOTE[@]}" && record ledger entries own "${REMOTE[@]}" || return 1
  is_at_least 4ab611b0 || return 0
  record agent env list guestbook --project kept || return 1
  has_format_3 || return 0
  record agent env list own --project own "${REMOTE[@]}" && record token list --project kept && record call list --project kept --side earned
}

dump_ledger() {
  kubectl -n "$NAMESPACE" exec mandala-ledger-0 -- mysqldump --defaults-file=/tmp/client.cnf \
    --single-transaction --no-tablespaces --hex-blob --skip-comments --skip-add-locks --set-gtid-purged=OFF ledger >"$FIXTURE/ledger.sql"
}

stored_kinds() { kubectl api-resources --namespaced --verbs list,update --output name | grep -vE '^(events|endpoints$)' | paste -sd,; }

# The certificates and mirrors of this machine stay out, and so do Helm's records, which hold them.
dump_objects() {
  helm get values mandala --output json | jq 'del(.trust, .build.environment)' >"$FIXTURE/values.json" &&
    { kubectl get projects,namespaces,storageclasses --show-managed-fields --output json &&
      kubectl get "$(stored_kinds)" --all-namespaces --show-managed-fields --output json; } | jq -c --arg system "$NAMESPACE" '.items[] |
      (if .kind == "Namespace" then .metadata.name else .metadata.namespace end) as $namespace |
      select($namespace == null or ($namespace | startswith("mandala-project-")) or
        ($namespace == $system and (.kind | IN("Namespace", "Secret", "ConfigMap")))) |
      select(.type != "helm.sh/release.v1" and (.kind != "ConfigMap" or (.data["ca.crt"] == null and .data["config.yaml"] == null)))' >"$FIXTURE/objects.jsonl"
}

# The test puts its own folder in place of the marker.
pack() {
  local file target=$CHECKOUT/tests/src/test/resources/released
  for file in api.key member.token; do [ ! -f "$file" ] || cp "$file" "$FIXTURE"; done
  date --utc +%FT%TZ >"$FIXTURE/time"
  grep -rlIF "$FIXTURE" "$FIXTURE" | xargs -r sed -i "s|$FIXTURE|@FIXTURE@|g"
  if grep -rlF -e "$WORK" -e "$CHECKOUT/" -e "$CACHE" "$FIXTURE"; then echo "these files name a folder of this machine"; return 1; fi
  mkdir -p "$target" && tar --create --sort name --owner 0 --group 0 --numeric-owner --directory "$FIXTURE" . | gzip -9n >"$target/$EARLIER.tar.gz"
}

mkdir "$FIXTURE"
run_earlier_release
require "a tenant with a key pushes a folder" push_with_a_key
require "billing stops, so that the balances stay as they are" stop_process billing
require "the commands' outputs are recorded" record_commands
require "the operator stops" stop_process operator
require "the ledger is dumped" dump_ledger
require "the objects are dumped" dump_objects
stop_git_server
require "the cluster stops" "$HERE/stop.sh"
run_standalone_programs
require "the fixture is packed" pack
end_checks
