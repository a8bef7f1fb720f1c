# What other programs need to know of the running cluster, in a file. Sourced, not run.
# shellcheck shell=bash

first_images() { readlink -f "$IMAGES"/base-{debian,node} "$IMAGES/service-mysql"; }

all_images() { readlink -f "$IMAGES"/base-{debian,node,python,jre} "$IMAGES"/service-{buildah,llama,mongo,mysql,nginx,redis}; }

write_facts() { # image...: those that the cluster has
  local images=$*
  cat >"$STATE/facts.properties.new" <<K
kubeconfig=$KUBECONFIG_FILE
http.port=$HTTP_PORT
https.port=$HTTPS_PORT
bridge.port=$BRIDGE_PORT
registry=$REGISTRY
base.images=${images// /:}
K
  mv "$STATE/facts.properties.new" "$STATE/facts.properties"
}
