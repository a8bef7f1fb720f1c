#!/usr/bin/env bash
# Proves the package: it backs up the running local cluster, installs into an empty one, and restores. The first cluster is deleted.
# Usage: dev/package/test.sh          prints one line per check; exit code 0 when all hold.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
HERE=$CHECKOUT/dev/local-cluster
for part in lib settings processes conda go registry checks; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
DIST=$CHECKOUT/target/dist
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT
cd "$work"
export KUBECONFIG=$KUBECONFIG_FILE MANDALA_PROJECT=kept
GO=$(find_go):$PATH

# Without the cluster, its address would be looked for in the machine's network.
kubectl() { pid_of kube-apiserver >/dev/null && "$BIN/kubectl" "$@"; }

mandala() { JAVA_HOME=/nonexistent "$work/package/mandala" "$@"; }

eventually() { # command...
  for _ in {1..120}; do "$@" >"$work/attempt" 2>&1 && return 0; sleep 2; done
  cat "$work/attempt"; kubectl get agents,spores,runners -A -o wide; return 1
}

refuses() { # sentence, command...
  local sentence=$1 said; shift
  if said=$("$@" 2>&1); then echo "it did not fail: $said"; return 1; fi
  echo "$said"; grep -q "$sentence" <<<"$said"
}

answers() { # host and path, expected text
  curl -sS --fail --max-time 10 "http://${1%%/*}:$HTTP_PORT/${1#*/}" | grep -F "$2"
}

build_package() {
  openssl ecparam -name prime256v1 -genkey -noout -out release.key && openssl ec -in release.key -pubout -out release.pub &&
    "$CHECKOUT/mandala" package --sign-key release.key &&
    mkdir package cli && tar -xf "$DIST"/mandala-[0-9]*-linux-x64.tar -C package --strip-components 1 &&
    tar -xf "$DIST"/mandala-cli-*-linux-x64.tar.gz -C cli --strip-components 1
}

is_signed() (cd "$DIST" && sha256sum --check SHA256SUMS && openssl dgst -sha256 -verify "$work/release.pub" -signature SHA256SUMS.sig SHA256SUMS)

create_spore() {
  local key digest
  (cd "$CHECKOUT/cli/src/test/resources/e2e/spore" && PATH=$GO CGO_ENABLED=0 go build -trimpath -o "$work/kept" main.go) &&
    echo '{"name": "kept", "version": "v1.0.0", "command": "kept", "provides": ["http"], "nutrients": {"cpu_milli": 50, "memory_mb": 64}}' >spore.json &&
    key=$(mandala spore keygen --out keys | grep -oE '[A-Za-z0-9+/]{43}=' | head -1) &&
    mandala spore build --manifest spore.json --binary kept --key keys/private.key &&
    digest=$(mandala spore publish --spore out/kept-v1.0.0.spore | grep -oE '[0-9a-f]{64}' | head -1) &&
    mandala spore trust publisher --public-key "$key" && mandala spore run --digest "$digest" --app kept --instances 1
}

create_tenant() {
  mandala project create kept && mandala ledger credit kept 4242 --reason "before the backup" &&
    mandala agent push package/examples/guestbook --name guestbook -e REMOVED=later &&
    curl -sS --fail --data "written before the backup" "http://guestbook.kept.localhost:$HTTP_PORT/entries" &&
    mandala key create --name laptop | grep -oE 'mk_[A-Za-z0-9_-]+' >api.key &&
    mandala job submit --model tiny --max-tokens 4 --wait hello && create_spore &&
    eventually sh -c "'$work/package/mandala' ledger export kept | grep -q signature"
}

# What others know the installation and the project by.
identity() {
  kubectl get project kept -o 'jsonpath={.status.projectId}{"\n"}' &&
    kubectl -n mandala-project-kept get agent guestbook -o 'jsonpath={.status.url} {.status.release} {.status.image}{"\n"}' &&
    kubectl -n mandala-project-kept get agent guestbook -o 'jsonpath={range .metadata.managedFields[*]}{.manager} {.operation}{"\n"}{end}' | sort &&
    kubectl -n mandala-project-kept get inferencejobs -o 'jsonpath={.items[*].status.phase}{"\n"}' &&
    mandala job receipt "$(kubectl -n mandala-project-kept get inferencejobs -o 'jsonpath={.items[0].metadata.name}')" &&
    kubectl -n mandala-system get secret mandala-{node,gateway,receipt}-key -o 'jsonpath={.items[*].data.key}' | sha256sum
}

back_up() { identity >identity.before && mandala ledger export kept >receipts && mandala backup create backup; }

refuses_damage() {
  cp -al backup damaged && rm damaged/ledger.jsonl.gz && head -c 1000 backup/ledger.jsonl.gz >damaged/ledger.jsonl.gz &&
    refuses "ledger.jsonl.gz is damaged" mandala backup verify damaged
}

start_empty_cluster() { "$HERE/stop.sh" && "$HERE/start.sh" && "$HERE/host-settings.sh" >host.yaml; }

install() {
  mandala install --no-demo -f package/charts/mandala/values-local.yaml -f host.yaml --image-import "'$BIN/ctr' images import -" "$@"
}

nothing_is_installed() { [ ! -e mandala.yaml ] && kubectl get namespace default && ! kubectl get namespace mandala-system; }

# The node's firewall lets everything pass while these rules come first.
refuses_a_network_without_policies() {
  local rule=(nsenter "--net=/run/netns/$NETNS" iptables -w) firewall result=0
  firewall=$(pid_of network-policies) && kill -STOP "$firewall" || return 1
  "${rule[@]}" -I FORWARD -j ACCEPT && "${rule[@]}" -t mangle -I PREROUTING -j ACCEPT &&
    refuses "NetworkPolicies are not enforced" install || result=1
  "${rule[@]}" -D FORWARD -j ACCEPT; "${rule[@]}" -t mangle -D PREROUTING -j ACCEPT; kill -CONT "$firewall"
  return $result
}

kill_a_restore() {
  JAVA_HOME=/nonexistent package/mandala backup restore backup >restore.log 2>&1 & local restore=$!
  while kill -0 "$restore" && ! grep -q "restoring volume" restore.log; do sleep 0.2; done
  cat restore.log; kill -9 "$restore"
}

has_the_same_identity() { identity | diff identity.before -; }

has_the_same_books() {
  mandala ledger export kept >receipts.now && cmp -n "$(stat -c %s receipts)" receipts receipts.now &&
    mandala ledger entries kept --kind top-up | grep 4242 && mandala ledger verify kept && mandala ledger audit
}

model_answers() {
  printf 'header = "Authorization: Bearer %s"\n' "$(cat api.key)" | curl -sS --fail -K - --max-time 30 -H 'Content-Type: application/json' \
    --data '{"model": "tiny", "max_tokens": 2, "messages": [{"role": "user", "content": "hello"}]}' "http://infer.localhost:$HTTP_PORT/v1/chat/completions"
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

require "the package is built" build_package
check "its checksums and signature hold" is_signed
check "it lists its libraries" grep -q 'pkg:maven/io.fabric8/kubernetes-client@' "$DIST"/*.cdx.json
check "its chart passes Helm's linter" package/tools/helm lint "$DIST"/mandala-chart-*.tgz --set domain=example.com --kube-version 1.31.0
check "both Linux archives have p2p" test -x cli/tools/p2p -a -x package/tools/p2p
check "its command line needs no JDK" env JAVA_HOME=/nonexistent cli/mandala agent plan package/examples/hello-python
require "it runs the sample agent and model" mandala up
require "a tenant gets an agent with MySQL, a spore, a job and a key" create_tenant
require "a backup is made while they run" back_up
check "a damaged backup is refused" refuses_damage
check "a restore into a used installation is refused" refuses "has or had projects" mandala backup restore backup
require "an empty cluster starts" start_empty_cluster
check "a dry run passes" install --dry-run
check "a network that ignores policies is refused" refuses_a_network_without_policies
check "neither changed anything" nothing_is_installed
require "Mandala is installed from the package" install
check "a restore is killed" kill_a_restore
require "and finishes when it is run again" mandala backup restore backup
check "the agent answers at its URL with its data" eventually answers guestbook.kept.localhost/entries "written before the backup"
check "the spore answers" eventually curl -sS --fail --max-time 10 "http://localhost:$HTTP_PORT/kept/health"
check "the model answers to the tenant's key" eventually model_answers
check "project ID, release, field managers, job receipt and keys are the same" has_the_same_identity
check "the ledger has the same receipts and passes its audit" has_the_same_books
check "nothing was built again" test -z "$(kubectl -n mandala-project-kept get jobs -o name)"
check "the agent can be changed" can_be_changed
check "it is upgraded with images from a registry" installs_again_from_a_registry
end_checks
