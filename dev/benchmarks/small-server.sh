#!/usr/bin/env bash
# Runs ten small agents, a PostgreSQL and a build with a server's replica counts and sizes, and prints who uses the memory and what went wrong.
# Needs python3 and a new cluster without the demo: MANDALA_MEMORY_MIB=4096 ./mandala up --no-demo
# It installs those sizes there; ./mandala up takes them back. Makes a project of its own, and deletes it. Fails only if a command fails.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
ROOT=$HERE/../..
REMOTE=--remote=http://localhost:7777
REST_SECONDS=${REST_SECONDS:-150}

group=/sys/fs/cgroup/mandala limit_file=memory.max
[ -e /sys/fs/cgroup/cgroup.controllers ] || group=/sys/fs/cgroup/memory/mandala limit_file=memory.limit_in_bytes
limit=$(cat "$group/$limit_file" 2>/dev/null || true)
# Without a limit, version 2 says "max" and version 1 a number of 19 digits.
[[ $limit =~ ^[0-9]{1,13}$ ]] || {
  echo "the local cluster has no memory limit. Make a new one: ./mandala down, then MANDALA_MEMORY_MIB=4096 ./mandala up --no-demo" >&2
  exit 1
}

variables=$("$ROOT/mandala" env); eval "$variables"
work=$(mktemp -d)
trap 'mandala_with_key project delete small --yes >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
oom_kills=$(awk '$1 == "oom_kill" { print $2 }' /proc/vmstat)

mandala_with_key() { XDG_CONFIG_HOME=$work "$ROOT/mandala" "$@" $REMOTE; }
report() { echo; echo "$1"; python3 "$HERE/small-server.py" "$group" "$oom_kills"; }
quietly() { "$@" >"$work/log" 2>&1 || { cat "$work/log" >&2; report "When that failed"; exit 1; }; }

push() { # number, databases as JSON
  local folder=$work/agent-$1
  [ -d "$folder" ] || cp -r "$ROOT/examples/hello-node" "$folder"
  printf '{"schema": "mandala-agent", "name": "agent-%s", "agent": {}, "maxPods": 1, "resources": {"memory": "48Mi", "memoryLimit": "256Mi"}, "databases": %s}\n' \
    "$1" "$2" >"$folder/agent-manifest.json"
  quietly mandala_with_key agent push "$folder" --project small --timeout 5m
  echo "agent-$1 answers after $SECONDS s"
}

# The server's other values name its addresses. Each of these is on one line.
awk '/^[a-z]/ { part = $0 } /^  (replicas|resources|database):/ { if (part) print part; part = ""; print }' "$ROOT/cluster/server-values.yaml" >"$work/sizes.yaml"
echo "limit: $((limit >> 20)) MiB; load of the machine before: $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) cores"
quietly "$ROOT/mandala" up --no-demo --values "$work/sizes.yaml"
quietly mandala_with_key login
quietly mandala_with_key project create small
push 1 '{"postgres": true}'
for number in $(seq 2 10); do push "$number" '{}'; done

for url in $(kubectl get agents --all-namespaces -o jsonpath='{.items[*].status.url}'); do
  quietly curl --fail --silent --show-error --max-time 30 "$url/?visit=[1-200]"
done
# One more dependency, so that the build installs packages beside all ten and the database.
rm "$work/agent-10/package-lock.json"
echo '{"main": "index.js", "dependencies": {"ms": "2.1.3", "express": "4.21.2"}}' >"$work/agent-10/package.json"
push 10 '{}'

report "Right after the build"
sleep "$REST_SECONDS"
report "After $REST_SECONDS s at rest"
