#!/usr/bin/env bash
# Adds nodes to the running local cluster, and makes them fail.
# Usage: nodes.sh count N          adds workers until there are N nodes
#        nodes.sh kill NAME        as by a power cut; "start NAME" boots it again
#        nodes.sh cut NAME         drops its packets; "connect NAME" ends that
#        nodes.sh remove NAME      deletes it with its volumes
#        nodes.sh policies off|on  whether NetworkPolicies are enforced, on all nodes
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings processes cgroups network keys control-plane node node-images network-policies addons clean-up workers; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
export PATH=$BIN:$PATH:/usr/sbin:/sbin KUBECONFIG=$KUBECONFIG_FILE

usage() { die "usage: nodes.sh count N | kill|start|cut|connect|remove NAME | policies off|on"; }

require_worker() { workers | grep -qxF -- "$1" || die "the local cluster has no worker '$1'; it has: $(workers | xargs | grep . || echo none)"; }

# With workers Traefik is in the pods' network, where policies know it on every node.
apply_ingress() { apply_addons traefik; wait_for_addons; }

add_worker() {
  local number=1
  while [ -d "$STATE/workers/worker-$number" ]; do number=$((number + 1)); done
  mkdir -p "$STATE/workers/worker-$number"
  protect_pod_network # an earlier release's rule drops the packets of other nodes' pods
  apply_ingress
  with_progress "adding the node worker-$number" start_worker "worker-$number"
}

grow_to() { # count
  [[ $1 =~ ^[1-9]$ ]] || die "the local cluster can have 1 to 9 nodes, not '$1'"
  [ "$(workers | wc -l)" -lt "$1" ] ||
    die "the local cluster has $(($(workers | wc -l) + 1)) nodes, and fewer would lose volumes: remove one with $HERE/nodes.sh remove NAME"
  start_workers
  while [ "$(workers | wc -l)" -lt $(($1 - 1)) ]; do add_worker; done
}

remove_worker() { # name
  (use_worker "$1"; clean_up_worker; rm -rf --one-file-system "$STATE")
  kubectl delete node "$1" --ignore-not-found >/dev/null
  apply_ingress
}

policies() { # off or on
  case $1 in
    off) stop_network_policies ;;
    on) enter_node_namespace; protect_pod_network; pid_of network-policies >/dev/null || start_network_policies ;;
    *) usage ;;
  esac
}

[ "$#" = 2 ] || usage
[ "$(id -u)" = 0 ] || die "changing the local cluster needs root: run this with sudo"
pid_of kube-apiserver >/dev/null || die "the local cluster does not run: start it with ./mandala up"
if is_of_earlier_release; then die "this cluster was made by an earlier release, and can have one node only: see ./mandala down"; fi
take_lock
case $1 in
  count) grow_to "$2" ;;
  start) require_worker "$2"; start_worker "$2" ;;
  remove) require_worker "$2"; remove_worker "$2" ;;
  kill) require_worker "$2"; use_worker "$2"; kill_worker ;;
  cut) require_worker "$2"; use_worker "$2"; cut_worker_off ;;
  connect) require_worker "$2"; use_worker "$2"; connect_worker ;;
  policies) policies "$2"; for name in $(workers); do (use_worker "$name"; policies "$2"); done ;;
  *) usage ;;
esac
