#!/usr/bin/env bash
# Measures a push with one changed line until the URL gives the new answer, beside the rollout of a plain Deployment until its new answer.
# Both run the same program on the same image, in turn. The push is a package's, with its class cache; the Deployment only gets a new variable.
# It also measures the first push of a program with one dependency, and a sleeping agent's first answer beside that Deployment's start from zero.
# Usage: dev/benchmarks/push.sh [ARCHIVE]      default: the one for Linux of ./mandala package --cli-only
# Needs the cluster of ./mandala up. RUNS=5 by default. Asserts nothing.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest RUNS=1
# shellcheck source=dev/benchmarks/package.sh
. "$CHECKOUT/dev/benchmarks/package.sh"
eval "$("$CHECKOUT/mandala" env)"
project=benchmark-push-$$ namespace=mandala-project-benchmark-push-$$
work=$(mktemp -d)
export XDG_CONFIG_HOME=$work
trap 'package project delete "$project" --yes >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
unpack "$CHECKOUT" "$@"

until_answer() { # URL, words, start: prints the milliseconds since then
  until [ "$(curl -fs --max-time 2 "$1")" = "$2" ]; do
    [ $(($(milliseconds) - $3)) -lt 300000 ] || { echo "$1 did not answer '$2' within five minutes" >&2; exit 1; }
    sleep 0.05
  done
  echo $(($(milliseconds) - $3))
}

write_program() { # its answer, unless WORDS is set
  echo "require('http').createServer((_, response) => response.end(process.env.WORDS ?? '$1')).listen(process.env.PORT);" >"$work/app/index.js"
}

# So that no run shares the machine with the end of the one before.
settle() { # the number of pods that stay
  local attempt
  for attempt in $(seq 120); do
    [ "$(kubectl get pods -n "$namespace" --field-selector=status.phase!=Succeeded,status.phase!=Failed -o name | wc -l)" -gt "$1" ] || return 0
    sleep 1
  done
  echo "old pods are still there after $attempt s" >&2
}

push() { # words
  local started watcher
  write_program "$1"; settle 2
  started=$(milliseconds)
  until_answer "$url" "$1" "$started" >>"$work/answer" & watcher=$!
  silently package agent push "$work/app" --project "$project"
  echo $(($(milliseconds) - started)) >>"$work/command"
  wait "$watcher"
}

roll_out() { # words
  local started
  settle 2
  started=$(milliseconds)
  silently kubectl patch deployment plain -n "$namespace" --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/env/0/value", "value": "'"$1"'"}]'
  until_answer "$plain_url" "$1" "$started" >>"$work/plain"
}

first_push() { # name of a new agent. Its dependency differs from the earlier ones, so that no build has installed it.
  local started watcher
  mkdir "$work/$1"; write_program "$1"; cp "$work/app/index.js" "$work/$1/"
  echo "{\"dependencies\": {\"$1\": \"npm:ms@2.1.3\"}}" >"$work/$1/package.json"
  settle 2
  started=$(milliseconds)
  until_answer "${url/app./$1.}" "$1" "$started" >>"$work/first" & watcher=$!
  silently package agent push "$work/$1" --project "$project"
  wait "$watcher"
  silently package agent delete "$1" --project "$project" --yes
}

wake() { # words
  local started
  silently kubectl scale deployment plain -n "$namespace" --replicas=0
  settle 0
  started=$(milliseconds)
  silently kubectl scale deployment plain -n "$namespace" --replicas=1
  until_answer "$plain_url" "$1" "$started" >>"$work/start"
  started=$(milliseconds)
  [ "$(curl -fsS --max-time 60 "$url")" = "$1" ]
  echo $(($(milliseconds) - started)) >>"$work/wake"
}

median() { sort -n "$work/$1" | awk '{t[NR] = $1} END {print t[int((NR + 1) / 2)]}'; }

row() { # title, file
  printf '%-44s %6d %6d %6d\n' "$1" "$(sort -n "$work/$2" | sed -n 1p)" "$(median "$2")" "$(sort -n "$work/$2" | tail -n 1)"
}

ratio() { # title, file, the peer's file
  awk -v title="$1" -v ours="$(median "$2")" -v plain="$(median "$3")" 'BEGIN {printf "%s, ratio of the medians: %.1f\n", title, ours / plain}'
}

print_load
mkdir "$work/app"; cp "$CHECKOUT/dev/benchmarks/apps/plain-node/package.json" "$work/app/"
write_program first
silently "$CHECKOUT/cluster/provide-images.sh" node:22 node:22-build # as a provider has them
silently package project create "$project"
silently package agent push "$work/app" --project "$project"
url=$(kubectl get agents.mandala.network app -n "$namespace" -o 'jsonpath={.status.url}')
image=$(kubectl get deployment app -n "$namespace" -o 'jsonpath={.spec.template.spec.containers[0].image}')
resources=$(kubectl get deployment app -n "$namespace" -o 'jsonpath={.spec.template.spec.containers[0].resources}')
pull_secrets=$(kubectl get deployment app -n "$namespace" -o 'jsonpath={.spec.template.spec.imagePullSecrets}')
plain_url=http://plain-$$.localhost:${url##*:}

silently kubectl apply -n "$namespace" -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: plain}
spec:
  selector: {matchLabels: {app: plain}}
  template:
    metadata: {labels: {app: plain}}
    spec:
      serviceAccountName: agent
      automountServiceAccountToken: false
      imagePullSecrets: ${pull_secrets:-[]}
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: plain
          image: "$image"
          env: [{name: WORDS, value: first}, {name: PORT, value: "8080"}]
          resources: $resources
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
END
silently kubectl expose deployment plain -n "$namespace" --port 80 --target-port 8080
silently kubectl create ingress plain -n "$namespace" --class traefik --rule="plain-$$.localhost/*=plain:80"
until_answer "$plain_url" first "$(milliseconds)" >/dev/null

await_class_cache
push warm; roll_out warm
rm "$work"/{answer,command,plain}
for run in $(seq "${RUNS:-5}"); do push "run $run"; roll_out "run $run"; done
last="run $run"
for run in $(seq "${RUNS:-5}"); do first_push "first-$run"; done
silently kubectl patch agents.mandala.network app -n "$namespace" --type=merge -p '{"spec": {"scaling": {"sleep": {"afterIdleSeconds": 10}}}}'
for run in $(seq "${RUNS:-5}"); do wake "$last"; done

printf '%-44s %6s %6s %6s\n' "milliseconds" min median max
row "a changed line: push until the new answer" answer
row "a changed line: until the command returns" command
row "a plain Deployment: until the new answer" plain
row "a first push: until the answer" first
row "a sleeping agent: until its answer" wake
row "a plain Deployment at zero: until its answer" start
ratio "a changed line" answer plain
ratio "a first push" first plain
ratio "a sleeping agent" wake start
echo "the log of the last build:"
package agent build-log app --project "$project"
print_load
