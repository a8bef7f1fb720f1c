#!/usr/bin/env bash
# Proves that "./mandala up" takes over a local cluster that the first release made, running and after a reboot. It replaces the local cluster.
# Usage: tests/release/test-first-cluster.sh      prints one line per check; exit code 0 when all hold.
# Both releases use a cache beside the usual one. The first release compiles Kubernetes into it once, which takes most of an hour on two cores.
set -euo pipefail
[ "$#" = 0 ] || { echo "usage: tests/release/test-first-cluster.sh" >&2; exit 2; }
"$(dirname "${BASH_SOURCE[0]}")/../../mandala" down --cluster local
export MANDALA_CACHE=${MANDALA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mandala}-first-release
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/upgrade.sh"
# A cluster that is left would stop every later "up" with another cache.
trap '"$HERE/stop.sh"; rm -rf "$WORK"' EXIT
BIN=$CACHE/programs/bin
DATABASES=(mysql mongo redis)

# The shared steps call "mandala", so this decides whose command line they use.
checkout=$WORK/earlier
mandala() { "$checkout/mandala" "$@"; }

# The first release would take a cluster that KUBECONFIG names for a provider's own.
up() { env -u KUBECONFIG "$checkout/mandala" up; }

create_shop() {
  local database
  cp -r earlier/cli/src/test/resources/e2e/shop shop &&
    echo '{"schema": "mandala-agent", "schemaVersion": "1.0", "agent": {"type": "custom", "runtime": "node"},
      "databases": {"mysql": true, "mongo": true, "redis": true}}' >shop/agent-manifest.json &&
    mandala agent push shop --project kept --name shop || return 1
  for database in "${DATABASES[@]}"; do eventually answers "shop.kept.localhost/$database/write/remembered" remembered || return 1; done
}

# Prints whether a tenant's pod can connect.
connects() { # host, port
  kubectl -n mandala-project-kept exec deployment/shop -- node -e '
    const say = (word) => () => { console.log(word); process.exit(); };
    require("net").connect(process.argv[2], process.argv[1], say("open")).setTimeout(5000, say("closed")).on("error", say("closed"))' "$@"
}

is_isolated() {
  local ledger; ledger=$(kubectl -n "$NAMESPACE" get pod mandala-ledger-0 -o 'jsonpath={.status.podIP}') &&
    [ -n "$ledger" ] && [ "$(connects shop-mysql 3306)" = open ] && [ "$(connects "$ledger" 3306)" = closed ]
}

has_its_own_programs() { kubectl get node "$NODE_NAME" -o 'jsonpath={.status.nodeInfo.kubeletVersion}' | grep -F v1.36.; }

# A reboot ends the processes, and takes /run, the control groups and the network with it.
reboot_cluster() (
  for part in settings processes cgroups network clean-up; do
    # shellcheck source=/dev/null
    . "$HERE/$part.sh"
  done
  PATH=$PATH:/usr/sbin:/sbin clean_up
)

check_cluster() { # when
  local database
  check_upgraded_tenant "$1"
  for database in "${DATABASES[@]}"; do
    check "$1, $database has its data" eventually answers "shop.kept.localhost/$database" remembered
  done
  check "$1, a tenant reaches its own database and not the ledger" eventually is_isolated
  check "$1, Kubernetes is that of the first release" has_its_own_programs
  check "$1, status finds nothing wrong" eventually mandala status
}

require "the first release is checked out" check_out "$FIRST_RELEASE"
require "it starts its cluster" up
require "a tenant gets an agent with MySQL, a spore, a job and a key" create_tenant earlier/examples
require "and an agent with data in three databases" create_shop
require "their identity and receipts are noted" remember
checkout=$CHECKOUT
require "this release's up meets the running cluster" up
check_cluster "after the upgrade"
require "the machine is rebooted" reboot_cluster
require "this release's up starts the cluster" up
check_cluster "after the reboot"
require "the cluster is taken down" mandala down --cluster local
end_checks
