# What the tests of upgrades share: an earlier release, and what its tenant must find afterward. Sourced, not run.
# shellcheck shell=bash
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/installation.sh"
# shellcheck disable=SC2034
FIRST_RELEASE=45642b3

check_out() { mkdir earlier && git -C "$CHECKOUT" archive "$1" | tar --extract --directory earlier; } # commit

# Managers of fields differ between releases.
lasting_identity() { identity | grep -vE ' (Apply|Update)$'; }

remember() { lasting_identity >lasting-identity.before && mandala ledger export kept >receipts; }

is_the_same_tenant() { lasting_identity | diff lasting-identity.before -; }

# Until then, the pods of the other release answer.
is_rolled_out() {
  local workload
  for workload in $(kubectl -n "$NAMESPACE" get deployments,statefulsets -o name); do kubectl -n "$NAMESPACE" rollout status "$workload" --timeout 5m || return 1; done
  pushes_a_change
}

write_program() { # folder, text that it answers
  mkdir -p "$1" && echo "require('http').createServer((_, answer) => answer.end('$2')).listen(process.env.PORT)" >"$1/index.js"
}

pushes_a_change() {
  local text="pushed after $SECONDS s"
  write_program changed "$text" &&
    eventually mandala agent push changed --project kept --name changed && eventually answers changed.kept.localhost/ "$text" &&
    kubectl -n mandala-project-kept rollout status deployment/guestbook --timeout 5m
}

check_upgraded_tenant() { # when
  require "$1, every process has been replaced, and a push is built" is_rolled_out
  check_tenant "$1"
  check "$1, project ID, release, job receipt and keys are the same" is_the_same_tenant
}
