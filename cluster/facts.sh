# What other programs need to know of the running cluster, in a file. Sourced, not run.
# shellcheck shell=bash

# A server has Debian's Node.js. A development cluster has the version that a push chooses by default.
if is_server; then NODE_IMAGE=base-node; else NODE_IMAGE=language-node-22; fi

make_node_image() { "$HERE/${NODE_IMAGE%%-*}-images.sh" "${NODE_IMAGE#*-}"; }

first_images() { readlink -f "$IMAGES"/{base-debian,"$NODE_IMAGE",service-mysql}; }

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
