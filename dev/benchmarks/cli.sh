#!/usr/bin/env bash
# Measures mandala agent list from a package, with a kubeconfig and with a key, beside a checkout and kubectl get agents.
# Usage: dev/benchmarks/cli.sh [ARCHIVE]      default: the one for Linux of ./mandala package --cli-only
# Needs the cluster of ./mandala up, and python3. Makes a project of its own with 10 suspended agents, then 100, and deletes it. Asserts nothing.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest RUNS=1
REMOTE=--remote=http://localhost:7777
RUNS=${RUNS:-11}
# shellcheck source=dev/benchmarks/package.sh
. "$CHECKOUT/dev/benchmarks/package.sh"
variables=$("$CHECKOUT/mandala" env); eval "$variables"
work=$(mktemp -d)
export XDG_CONFIG_HOME=$work
trap '"$CHECKOUT/mandala" project delete lists $REMOTE --yes >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
unpack "$CHECKOUT" "$@"

measure() { # what, command...
  local started=${EPOCHREALTIME/[.,]/}
  "${@:2}" >"$work/output"
  echo $(((${EPOCHREALTIME/[.,]/} - started) / 1000)) >>"$work/$1.ms"
  grep -q agent-10 "$work/output" || { echo "$1: the list lacks agent-10" >&2; exit 1; }
}

summary() { # what
  sort -n "$work/$1.ms" | awk -v what="$1" '{ v[NR] = $1 } END { printf "%-22s %6d %6d %6d\n", what, v[1], v[int((NR + 1) / 2)], v[NR] }'
}

create_agents() { # how many there are to be
  for number in $(seq "$1"); do
    cat <<YAML
---
apiVersion: mandala.network/v1alpha1
kind: Agent
metadata: {name: agent-$number, namespace: mandala-project-$id}
spec: {source: {image: "10.43.0.20:5000/mandala/node:22"}, runAsUser: 1000, command: [node], ports: [8080], suspend: true}
YAML
  done | kubectl apply -f - >/dev/null
  kubectl wait agents.mandala.network --all -n "mandala-project-$id" --for=condition=Ready=False --timeout=300s >/dev/null
}

compare() { # agents
  for _ in $(seq "$RUNS"); do
    measure "package, kubeconfig" package agent list
    measure "package, key" package agent list $REMOTE
    measure "checkout, kubeconfig" "$CHECKOUT/mandala" agent list
    measure "kubectl" kubectl get agents --all-namespaces
  done
  printf '%-22s %6s %6s %6s\n' "$1 agents, ms" min median max
  for what in "package, kubeconfig" "package, key" "checkout, kubeconfig" kubectl; do summary "$what"; done
  rm "$work"/*.ms
}

"$CHECKOUT/mandala" login $REMOTE >/dev/null 2>&1
id=$("$CHECKOUT/mandala" project create lists $REMOTE -o json | python3 -c 'import json, sys; print(json.load(sys.stdin)["metadata"]["name"])')
create_agents 10
measure "package, first use" package agent list
await_class_cache
print_load
summary "package, first use"
compare 10
create_agents 100
compare 100
