#!/usr/bin/env bash
# Measures what the wait for its network adds to a pod's start: an agent's pod with the container "network" and without it, in turn.
# Usage: dev/benchmarks/network-wait.sh      needs the cluster of ./mandala up; RUNS=9 by default. Asserts nothing.
# The kubelet looks at its containers once a second. It needs one look to report the pod's address, after which kube-router writes the rules, and
# another to notice that the wait has ended. No init container can avoid them. Kubernetes 1.37 looks at once after a start, which should save the
# first: https://github.com/kubernetes/kubernetes/pull/137362
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest RUNS=1
eval "$("$CHECKOUT/mandala" env)"
project=benchmark-wait-$$ namespace=mandala-project-benchmark-wait-$$
work=$(mktemp -d)
trap '"$CHECKOUT/mandala" project delete "$project" --yes >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

start_pod() { # name, jq filter of its spec
  local started
  jq "{apiVersion: \"v1\", kind: \"Pod\", metadata: {name: \"$1\"}, spec: (.spec.template.spec | $2)}" "$work/deployment" >"$work/pod"
  sleep "0.$((RANDOM % 10))" # The kubelet works in steps of a second.
  started=$(milliseconds)
  silently kubectl create -n "$namespace" -f "$work/pod"
  silently kubectl wait -n "$namespace" "pod/$1" --for condition=Ready --timeout 3m
  echo $(($(milliseconds) - started)) >>"$work/$1-ready"
  echo $(($(kubectl logs -n "$namespace" "$1" -c agent | sed -n 's/^started at //p') - started)) >>"$work/$1-program"
  silently kubectl delete -n "$namespace" "pod/$1" --now
}

median() { sort -n "$work/$1" | awk '{t[NR] = $1} END {print t[int((NR + 1) / 2)]}'; }

print_load
mkdir "$work/app"; cp "$CHECKOUT/dev/benchmarks/apps/plain-node/package.json" "$work/app/"
echo "console.log('started at ' + Date.now()); require('http').createServer((_, response) => response.end()).listen(process.env.PORT);" >"$work/app/index.js"
silently "$CHECKOUT/mandala" project create "$project"
silently "$CHECKOUT/mandala" agent push "$work/app" --project "$project"
kubectl get deployment app -n "$namespace" -o json >"$work/deployment"
for _ in $(seq "${RUNS:-9}"); do
  start_pod with .
  start_pod without 'del(.initContainers)'
done
printf '%-28s %12s %8s\n' "median ms from creation" "program runs" ready
for pod in with without; do printf '%-28s %12d %8d\n' "$pod the wait" "$(median "$pod-program")" "$(median "$pod-ready")"; done
print_load
