# An upgraded installation is backed up to a bucket, and restored onto three nodes of an empty cluster. Sourced by test-upgrade.sh, not run.
# shellcheck shell=bash
# shellcheck source=/dev/null
. "$CHECKOUT/tests/release/bucket.sh"
trap 'stop_bucket; stop_git_server; rm -rf "$WORK"' EXIT

back_up() { identity >identity.before && mandala ledger export kept >receipts && mandala backup create backup; }

refuses_damage() {
  mandala backup verify backup && cp -al backup damaged && rm damaged/ledger.jsonl.gz && head -c 1000 backup/ledger.jsonl.gz >damaged/ledger.jsonl.gz &&
    refuses ledger.jsonl.gz mandala backup verify damaged
}

refuses_a_used_installation() { refuses projects mandala backup restore backup && has_the_same_identity; }

nothing_is_installed() { [ ! -e mandala.yaml ] && kubectl get namespace default && ! kubectl get namespace mandala-system; }

refuses_a_network_without_policies() {
  local result=0
  "$CHECKOUT/cluster/nodes.sh" policies off && refuses "not enforced" install || result=1
  "$CHECKOUT/cluster/nodes.sh" policies on; return $result
}

# With --image-import, each node needs Mandala's images.
add_two_nodes() {
  local worker images
  "$CHECKOUT/cluster/nodes.sh" count 3 || return 1
  mapfile -t images < <("$BIN/ctr" images ls --quiet | grep -E 'mandala/[a-z-]+:[0-9a-f]{12}$')
  for worker in $(workers); do
    "$BIN/ctr" images export --local - "${images[@]}" |
      "$BIN/ctr" --address "$RUN/workers/$worker/$CONTAINERD_SOCKET_IN_RUN" images import --local --no-unpack - || return 1
  done
}

kill_a_restore() {
  JAVA_HOME=/nonexistent package/mandala backup restore backup >restore.log 2>&1 & local restore=$!
  while kill -0 "$restore" && ! grep -q "restoring volume" restore.log; do sleep 0.2; done
  cat restore.log; kill -9 "$restore"
}

# Unlike a provider's registry of these images, the installation's own lets nobody pull without a login.
add_pull_secret() {
  printf '{"auths": {"%s": {"username": "mandala", "password": "%s"}}}' "$REGISTRY" "$(login)" |
    kubectl -n mandala-system create secret generic pull --type kubernetes.io/dockerconfigjson --from-file .dockerconfigjson=/dev/stdin &&
    echo 'images: {pullSecrets: [pull]}' >pull.yaml && install -f pull.yaml
}

# The installation's own registry stands for a provider's.
installs_again_from_a_registry() {
  add_pull_secret && echo "# a comment" >>mandala.yaml &&
    MANDALA_REGISTRY_PASSWORD=$(login) mandala install --image-registry "$REGISTRY/mandala/again" --registry-user mandala --plain-http &&
    kubectl -n mandala-system get deployment mandala-operator -o yaml | grep "image: $REGISTRY/mandala/again/operator:" &&
    grep "# a comment" mandala.yaml && answers guestbook.kept.localhost/entries "written before the backup"
}

can_be_changed() {
  mandala agent env unset guestbook REMOVED && ! mandala agent env list guestbook | grep REMOVED &&
    answers guestbook.kept.localhost/entries "written before the backup"
}

# The backup holds the finished requests of a database's backup and restore.
has_repeated_nothing() { local jobs; jobs=$(kubectl get jobs -A -o name) && ! grep -E -- '-(build|backup|restore)-' <<<"$jobs"; }

check_backups() {
  require "an S3 server starts" create_bucket
  check "the tenant's database is restored from a bucket" restores_a_database_from_the_bucket
  require "a backup is made while the agents run" back_up
  check "a damaged backup is refused" refuses_damage
  check "a restore into a used installation is refused" refuses_a_used_installation
  require "the scheduled backups go to the bucket" back_up_to_the_bucket
  stop_bucket
  check "nothing in it is readable" test -z "$(grep -rlaE 'registryHost|mandala-project-kept' weed)"
}

check_restore() {
  stop_git_server
  rm -rf backup damaged mandala.yaml
  require "an empty cluster starts" start_empty_cluster
  require "the S3 server starts again" start_bucket
  require "and the Git server" start_git_server
  require "the backup is fetched from the bucket alone" mandala backup fetch latest backup --s3 bucket.env
  check "a dry run passes" install --dry-run
  check "a network that ignores policies is refused" refuses_a_network_without_policies
  check "neither changed anything" nothing_is_installed
  require "Mandala is installed from the package" install -f git.yaml
  require "two nodes join" add_two_nodes
  check "a restore is killed" kill_a_restore
  require "and finishes when it is run again" mandala backup restore backup
  check "the agent starts" eventually answers guestbook.kept.localhost/health well
  check "project ID, release, field managers, job receipt and keys are the same" has_the_same_identity
  check "the ledger is the later one" has_the_later_ledger
  check "no build, backup or restore was repeated" has_repeated_nothing
  check_release "after the restore" 2004
  check "the agent can be changed" can_be_changed
  check "it is upgraded with images from a registry" installs_again_from_a_registry
}

check_earlier_backup() {
  local when="after the restore of the earlier backup"
  stop_bucket
  stop_git_server
  rm -f mandala.yaml && cp earlier-receipts receipts && rows=(first) && paid_calls=$(jq length earlier-calls.json)
  require "another empty cluster starts" start_empty_cluster
  require "Mandala is installed there" install -f git.yaml
  require "it restores the backup of release $EARLIER" mandala backup restore earlier-backup
  check_upgraded_tenant "$when"
  check "$when, PostgreSQL has its row and takes another" keeps_its_rows
  check "$when, the agent with a price charges a call, and has every receipt" charges_a_call
}
