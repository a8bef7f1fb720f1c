# What the tests of the package share: a work folder, the package, an installation on the local cluster, and a tenant. Sourced, not run.
# shellcheck shell=bash
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
HERE=$CHECKOUT/cluster
for part in lib settings images processes conda go registry ../tests/cluster/checks; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
DIST=$CHECKOUT/target/dist
WORK=$(mktemp -d); trap 'rm -rf "$WORK"' EXIT
cd "$WORK" || exit
export KUBECONFIG=$KUBECONFIG_FILE MANDALA_PROJECT=kept
GO=$(find_go):$PATH

# Without the cluster, its address would be looked for in the machine's network.
kubectl() { pid_of kube-apiserver >/dev/null && "$BIN/kubectl" "$@"; }

packaged_mandala() { JAVA_HOME=/nonexistent "$WORK/package/mandala" "$@"; }

mandala() { packaged_mandala "$@"; }

eventually() { within 240 "$@" || { kubectl get agents,spores,runners -A -o wide; return 1; }; }

answers() { # host and path, expected text
  curl -sS --fail --max-time 10 "http://${1%%/*}:$HTTP_PORT/${1#*/}" | grep -F "$2"
}

build_package() {
  openssl ecparam -name prime256v1 -genkey -noout -out release.key && openssl ec -in release.key -pubout -out release.pub &&
    "$CHECKOUT/mandala" package --sign-key release.key &&
    mkdir package cli && tar -xf "$DIST"/mandala-[0-9]*-linux-x64.tar -C package --strip-components 1 &&
    tar -xf "$DIST"/mandala-cli-*-linux-x64.tar.gz -C cli --strip-components 1
}

start_empty_cluster() { "$HERE/stop.sh" && "$HERE/start.sh" && "$HERE/host-settings.sh" >host.yaml; }

install() {
  mandala install --no-demo -f package/charts/mandala/values-local.yaml -f host.yaml --image-import "'$BIN/ctr' images import -" "$@"
}

create_spore() {
  local key digest
  (cd "$CHECKOUT/tests/src/test/resources/e2e/spore" && PATH=$GO CGO_ENABLED=0 go build -trimpath -o "$WORK/kept" main.go) &&
    echo '{"name": "kept", "version": "v1.0.0", "command": "kept", "provides": ["http"], "nutrients": {"cpu_milli": 50, "memory_mb": 64}}' >spore.json &&
    key=$(mandala spore keygen --out keys | grep -oE '[A-Za-z0-9+/]{43}=' | head -1) &&
    mandala spore build --manifest spore.json --binary kept --key keys/private.key &&
    digest=$(mandala spore publish --project kept --spore out/kept-v1.0.0.spore | grep -oE '[0-9a-f]{64}' | head -1) &&
    mandala spore trust publisher --project kept --public-key "$key" && mandala spore run --project kept --digest "$digest" --app kept --instances 1
}

has_receipts() { mandala ledger export kept | grep -c signature; }

# Releases up to 0.1.0 start a program before its database admits it. If it exits once for that, their push fails.
push_guestbook() { # folder with the examples
  mandala agent push "$1/guestbook" --project kept --name guestbook -e REMOVED=later ||
    { [ "${release:-}" = earlier ] && eventually answers guestbook.kept.localhost/health well; }
}

create_tenant() { # folder with the examples
  mandala project create kept && mandala ledger credit kept 4242 --reason "before the backup" &&
    push_guestbook "$1" &&
    curl -sS --fail --data "written before the backup" "http://guestbook.kept.localhost:$HTTP_PORT/entries" &&
    mandala key create --project kept --name laptop | grep -oE 'mk_[A-Za-z0-9_-]+' >api.key &&
    mandala job submit --project kept --model tiny --max-tokens 4 --wait hello && create_spore &&
    eventually has_receipts
}

# What others know the installation and the project by.
identity() {
  kubectl get project kept -o 'jsonpath={.status.projectId}{"\n"}' &&
    kubectl -n mandala-project-kept get agent guestbook -o 'jsonpath={.status.url} {.status.release} {.status.image}{"\n"}' &&
    kubectl -n mandala-project-kept get agent guestbook -o 'jsonpath={range .metadata.managedFields[*]}{.manager} {.operation}{"\n"}{end}' | sort &&
    kubectl -n mandala-project-kept get inferencejobs -o 'jsonpath={.items[*].status.phase}{"\n"}' &&
    mandala job receipt --project kept "$(kubectl -n mandala-project-kept get inferencejobs -o 'jsonpath={.items[0].metadata.name}')" &&
    kubectl -n mandala-system get secret mandala-{node,gateway,receipt}-key -o 'jsonpath={.items[*].data.key}' | sha256sum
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

check_tenant() { # when
  check "$1, the agent answers at its URL with its data" eventually answers guestbook.kept.localhost/entries "written before the backup"
  check "$1, the spore answers" eventually curl -sS --fail --max-time 10 "http://localhost:$HTTP_PORT/kept/health"
  check "$1, the model answers to the tenant's key" eventually model_answers
  check "$1, the ledger has the same receipts and passes its audit" has_the_same_books
}
