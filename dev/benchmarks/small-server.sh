#!/usr/bin/env bash
# Runs ten small agents, a PostgreSQL and a build with a server's replica counts and sizes, and prints who uses the memory and what went wrong.
# Needs python3, and no local cluster (./mandala down): only a new one takes a memory limit. It makes that cluster, which keeps the limit
# until the next ./mandala down. Makes a project of its own, and deletes it. Fails only if a command fails.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
ROOT=$HERE/../..
for part in lib settings cgroups; do
  # shellcheck source=/dev/null
  . "$ROOT/cluster/$part.sh"
done
unset MANDALA_COMMAND_PID
REST_SECONDS=${REST_SECONDS:-150}
export MANDALA_MEMORY_MIB=${MANDALA_MEMORY_MIB:-4096} KUBECONFIG=$KUBECONFIG_FILE
[ ! -d "$STATE/etcd" ] || [ "$(memory_limit_mib)" = "$MANDALA_MEMORY_MIB" ] ||
  die "the local cluster was not made with a limit of $MANDALA_MEMORY_MIB MiB: delete it with ./mandala down, then run this again"

group=/sys/fs/cgroup/$CGROUP
[ -e /sys/fs/cgroup/cgroup.controllers ] || group=/sys/fs/cgroup/memory/$CGROUP
oom_kills=$(awk '$1 == "oom_kill" { print $2 }' /proc/vmstat)
work=$(mktemp -d) id=""
trap '[ -z "$id" ] || mandala_with_key project delete "$id" --yes >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

mandala_with_key() { XDG_CONFIG_HOME=$work "$ROOT/mandala" "$@" "--remote=http://localhost:$BRIDGE_PORT"; }
report() { echo; echo "$1 (after $SECONDS s)"; PATH=$BIN:$PATH python3 -u "$HERE/small-server.py" "$group" "$oom_kills"; }
or_report() { "$@" || { report "When that failed" >&2; exit 1; }; }

agent() { # number, databases
  cat <<YAML
---
apiVersion: mandala.network/v1alpha1
kind: Agent
metadata: {name: agent-$1}
spec:
  source: {image: "$REGISTRY/mandala/node:22"}
  runAsUser: 1000
  command: [node, -e, "require('http').createServer((_, response) => response.end('hello')).listen(8080)"]
  ports: [8080]
  resources: {memory: 48Mi, memoryLimit: 256Mi}
  scaling: {min: 1, max: 1}
  ${2:+databases: $2}
YAML
}

visit() { # URL
  curl --fail --fail-early --silent --show-error --max-time 30 --retry 10 --retry-delay 1 --retry-all-errors "$1/?visit=[1-200]" >/dev/null
}

echo "limit: $MANDALA_MEMORY_MIB MiB; load of the machine before: $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) cores"
# The server's other values name its addresses. Each of these is on one line.
awk '/^[a-z]/ { part = $0 } /^  (replicas|resources|database):/ { if (part) print part; part = ""; print }' "$ROOT/cluster/server-values.yaml" >"$work/sizes.yaml"
or_report "$ROOT/mandala" up --no-demo --values "$work/sizes.yaml"
report "Installed"

or_report "$ROOT/cluster/provide-images.sh" postgres:18
or_report mandala_with_key login
id=$(or_report mandala_with_key project create small -o json | python3 -c 'import json, sys; print(json.load(sys.stdin)["metadata"]["name"])')
kubectl=("$BIN/kubectl" --namespace "mandala-project-$id")
{ agent 1 '{postgres: {}}'; for number in $(seq 2 10); do agent "$number"; done; } >"$work/agents.yaml"
or_report "${kubectl[@]}" apply -f "$work/agents.yaml"
or_report "${kubectl[@]}" wait agents.mandala.network --all --for=condition=Ready --timeout=180s
for url in $("${kubectl[@]}" get agents.mandala.network -o 'jsonpath={.items[*].status.url}'); do or_report visit "$url"; done
report "Ten agents and a PostgreSQL have answered"

cp -r "$ROOT/examples/hello-node" "$work/built"
echo '{"schema": "mandala-agent", "name": "built", "agent": {}, "maxPods": 1, "resources": {"memory": "48Mi"}}' >"$work/built/agent-manifest.json"
or_report mandala_with_key agent push "$work/built" --project "$id" --timeout 3m
report "An eleventh was built beside them"

sleep "$REST_SECONDS"
report "After $REST_SECONDS s at rest"
