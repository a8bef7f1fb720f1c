# DNS, ingress, volumes and metrics: what a provider's cluster has too. Sourced, not run.
# shellcheck shell=bash

# With workers: without the lines that end in "# one node", and with those that begin with "#workers".
addon() {
  local marks=""
  [ -z "$(workers)" ] || marks='/# one node$/d; s/^\( *\)#workers /\1/'
  sed -e "$marks" -e "s|@STATE@|$STATE|g; s|@REGISTRY@|$REGISTRY|g" "$HERE/addons/$1.yaml"
}

apply_addons() { # name...
  local name
  for name; do echo "---"; addon "$name"; done | apply -f -
}

add_images() { # name of an addon...: makes its image and gives it to the node
  local name files=()
  for name; do files+=("$IMAGES/addon-$name"); done
  "$HERE/addon-images.sh" "$@"
  "$HERE/import-images.sh" "${files[@]}"
}

# The parts without which nothing that people do works.
wait_for_addons() {
  kubectl -n kube-system rollout status deployment/coredns deployment/traefik --timeout=90s >/dev/null ||
    die "the cluster's DNS or ingress did not start; see: kubectl -n kube-system get pods"
}
