#!/usr/bin/env bash
# Proves that Helm alone installs the release in target/dist from a registry into an empty cluster. It replaces the local cluster.
# Usage: tests/release/test-helm.sh          prints one line per check; exit code 0 when all hold.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/installation.sh"
# shellcheck source=/dev/null
. "$CHECKOUT/tests/release/public-registry.sh"
trap 'stop_public_registry; rm -rf "$WORK"' EXIT
export MANDALA_PROJECT=market
WELCOME=1000000

helm() { SSL_CERT_FILE=$WORK/roots.pem HELM_CACHE_HOME=$WORK/helm "$WORK/package/tools/helm" "$@"; }

unpack() { mkdir package && tar -xf "$DIST"/mandala-[0-9]*-linux-x64.tar -C package --strip-components 1 --exclude '*/images/blobs'; }

publish() { SSL_CERT_FILE=$WORK/roots.pem "$CHECKOUT/dev/package/publish.sh" "$PUBLIC/release" "$@"; }

# Beside the domain and Prometheus: what a cluster without DNS, certificates and Docker Hub needs, and short billing windows.
install_with_helm() {
  cat >values.yaml <<K
url: {scheme: http, port: $HTTP_PORT}
images: {mirror: "$PUBLIC"}
build: {allowedCidrs: [$NODE_IP/32]}
registry: {host: "$REGISTRY", insecure: true, realm: "http://10.43.0.21:8082/token", clusterIP: ${REGISTRY%:*}, ingress: {enabled: false}, garbageCollection: {schedule: ""}}
token: {clusterIP: 10.43.0.21}
bridge: {replicas: 1, url: "http://bridge.localhost:$HTTP_PORT", ingress: {tls: false}}
operator: {replicas: 1}
activator: {replicas: 1}
billing: {window: 30s, staleness: 25s, delay: 5s, interval: 2s}
funding: {welcomeSatoshis: $WELCOME}
prometheus: {scrapeInterval: 10s}
diskLimits: {keepFreePercent: 1}
K
  # The local image has Prometheus 2.34, which refuses to start with a setting of later versions.
  helm install mandala "oci://$PUBLIC/release/charts/mandala" --namespace "$NAMESPACE" --create-namespace --wait --timeout 8m \
    --post-renderer sed --post-renderer-args /out_of_order_time_window/d \
    --set domain=localhost --set prometheus.enabled=true -f host.yaml -f values.yaml --set-file trust.bundle=roots.pem ||
    { kubectl -n "$NAMESPACE" get events,pods; return 1; }
}

found_the_ingress_controller() { [ "$(kubectl -n "$NAMESPACE" get ingress mandala-bridge -o 'jsonpath={.spec.ingressClassName}')" = traefik ]; }

pods_are_restricted() {
  kubectl label namespace "$NAMESPACE" pod-security.kubernetes.io/enforce=restricted --warnings-as-errors
}

apply_an_agent() { sed "s|image: docker.io|image: $PUBLIC/docker.io|" package/examples/manifests/project-with-agent.yaml | kubectl apply -f -; }

answers_at_its_url() { curl -sS --fail --max-time 10 "$(kubectl -n mandala-project-market get agent stall -o 'jsonpath={.status.url}')" | grep open; }

is_charged() { [ "$(kubectl get project market -o 'jsonpath={.status.balance.satoshis}')" -lt "$WELCOME" ]; }

starts_a_model() {
  mandala node test-model tiny.gguf && mandala runner create tiny --model-id tiny --model tiny.gguf --cpu 100m --memory 512Mi &&
    mandala job submit --model tiny --max-tokens 4 --wait hello
}

# The console shows this line. The tenant has no Java, no kubeconfig and no key.
installs_the_command_line() {
  local bridge=http://bridge.localhost:$HTTP_PORT url
  mkdir -p tenant && url=$(curl -sS --fail --max-time 10 "$bridge/v2/offer" | jq -er .cliUrl) &&
    env -i HOME="$WORK/tenant" XDG_CONFIG_HOME="$WORK/tenant" PATH="$WORK/tenant/.local/bin:/usr/bin:/bin" JAVA_HOME=/nonexistent CI=true \
      sh -ec "curl -fsSL $url/install.sh | sh; mandala login --remote $bridge"
}

prometheus() { kubectl get --raw "/api/v1/namespaces/$NAMESPACE/services/mandala-prometheus:http/proxy/api/v1/$1"; }

keeps_only_what_is_asked_for() {
  prometheus label/__name__/values | jq -e '.data | map(select(test("^(mandala_|scrape_|kubelet_volume_stats_|up$)") | not)) == [
    "container_cpu_usage_seconds_total", "container_fs_limit_bytes", "container_fs_usage_bytes", "container_memory_working_set_bytes",
    "container_network_receive_bytes_total", "container_network_transmit_bytes_total", "machine_cpu_cores", "machine_memory_bytes",
    "traefik_service_requests_total"]' ||
    { prometheus label/__name__/values; return 1; }
}

scrapes_every_target() { prometheus 'query?query=up' | jq -e '[.data.result[].value[1]] | unique == ["1"]'; }

passes_helm_test() {
  helm test mandala --namespace "$NAMESPACE" --timeout 20m ||
    { kubectl -n "$NAMESPACE" get jobs -o name | xargs -rn1 "$BIN/kubectl" -n "$NAMESPACE" logs; return 1; }
}

require "the package is unpacked" unpack
check "its command line works from the archive and the installer" "$CHECKOUT/tests/release/try-command-line.sh" linux-x64
require "an empty cluster starts" start_empty_cluster
require "a public registry starts, with the third-party images" start_public_registry
check "a tag of another version is refused" refuses appVersion publish v0.0.0
require "the release is published there" publish
require "Helm installs it" install_with_helm
check "the chart found the ingress controller" found_the_ingress_controller
check "its pods meet Pod Security restricted" pods_are_restricted
require "kubectl applies a Project and an Agent" apply_an_agent
check "the agent answers at its URL" eventually answers_at_its_url
check "the project is charged" eventually is_charged
check "a tenant installs the command line from the bridge, and logs in" installs_the_command_line
check "a model starts on the runner image of the other registry, and answers" starts_a_model
check "Prometheus reaches all its targets" eventually scrapes_every_target
check "and keeps only the series that Mandala asks for" eventually keeps_only_what_is_asked_for
check "helm test passes" passes_helm_test
end_checks
