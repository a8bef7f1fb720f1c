# Further nodes of the local cluster. Each has its own network and mount namespaces, containerd, kubelet and volumes, and one link to the
# first node, which routes between them. Sourced after the other parts, not run.
# shellcheck shell=bash
WORKER_DAEMONS=(node containerd kubelet kube-proxy network-policies)

# Turns the settings into those of a worker, so that the first node's functions act on it. Call it in a subshell.
# shellcheck disable=SC2034
use_worker() { # name
  local number=${1#worker-}
  CONTROL_PLANE_STATE=$STATE
  NODE_NAME=$1 NODE_IP=$WORKER_NETWORK.$number NODE_POD_CIDR=${POD_CIDR%.*.*}.$number.0/24
  NETNS=$NETNS-$1 CGROUP=$CGROUP/$1 STATE=$STATE/workers/$1 RUN=$RUN/workers/$1
  export CONTAINERD_ADDRESS=$RUN/$CONTAINERD_SOCKET_IN_RUN
}

on_control_plane() { nsenter --net=/run/netns/"${NETNS%-worker-*}" "$@"; }

make_worker_keys() (
  umask 077; mkdir -p "$STATE/pki"; cd "$STATE/pki" || exit
  ln -sf "$CONTROL_PLANE_STATE"/pki/{ca.crt,ca.key,proxy.kubeconfig,network-policies.kubeconfig} .
  issue_node_certificate
  kubeconfig node
)

# The first node has its own address on each link, so that a worker sees the API server as the address that policies name.
link_worker() {
  ip netns add "$NETNS"
  on_control_plane ip link add "$NODE_NAME" type veth peer name "$NODE_LINK" netns "/proc/$$/root/run/netns/$NETNS"
  on_control_plane ip addr add "$CONTROL_PLANE_IP" peer "$NODE_IP" dev "$NODE_NAME"
  on_control_plane ip link set "$NODE_NAME" up
  on_control_plane ip route add "$NODE_POD_CIDR" via "$NODE_IP"
  on_control_plane iptables -w -t nat -C POSTROUTING -s "$NODE_IP" -o "$NODE_LINK" -j MASQUERADE 2>/dev/null ||
    on_control_plane iptables -w -t nat -A POSTROUTING -s "$NODE_IP" -o "$NODE_LINK" -j MASQUERADE
}

configure_worker_network() {
  in_netns ip link set lo up
  in_netns ip addr add "$NODE_IP" peer "$CONTROL_PLANE_IP" dev "$NODE_LINK"
  in_netns ip link set "$NODE_LINK" up
  in_netns ip route add default via "$CONTROL_PLANE_IP"
  refuse_unused_addresses "$NODE_POD_CIDR"
  choose_pod_network
  in_netns sysctl -qw net.ipv4.ip_forward=1
}

# Packets vanish in both directions, and nobody is told.
cut_worker_off() { in_netns sh -c "iptables -w -t mangle -I PREROUTING -i $NODE_LINK -j DROP && iptables -w -t mangle -I POSTROUTING -o $NODE_LINK -j DROP"; }

connect_worker() {
  while in_netns iptables -w -t mangle -D PREROUTING -i "$NODE_LINK" -j DROP 2>/dev/null; do :; done
  while in_netns iptables -w -t mangle -D POSTROUTING -o "$NODE_LINK" -j DROP 2>/dev/null; do :; done
}

# As by a power cut: no connection is closed.
kill_worker() {
  [ ! -e /run/netns/"$NETNS" ] || cut_worker_off
  end "${WORKER_DAEMONS[@]}"
  kill_leftovers
}

clean_up_worker() {
  kill_worker
  remove_cgroups
  on_control_plane ip link del "$NODE_NAME" 2>/dev/null || true
  ip netns del "$NETNS" 2>/dev/null || true
  rm -rf "$RUN"
}

# shellcheck disable=SC2120
register_worker() { # more members of its spec, in YAML
  apply -f - <<<"{apiVersion: v1, kind: Node, metadata: {name: $NODE_NAME}, spec: {podCIDR: $NODE_POD_CIDR, podCIDRs: [$NODE_POD_CIDR]${1:+, $1}}}"
}

worker_runs() { local name; for name in "${WORKER_DAEMONS[@]}"; do pid_of "$name" >/dev/null || return 1; done; }

# Like a machine that boots: it keeps its images and volumes.
start_worker() ( # name
  local images=$CONTAINERD_ADDRESS
  use_worker "$1"
  ! worker_runs || return 0
  mkdir -p "$STATE/volumes" "$CONTROL_PLANE_STATE/volumes"
  clean_up_worker
  make_worker_keys
  link_worker
  configure_worker_network
  make_cgroups
  start_node_namespace
  enter_node_namespace
  "${IN_NODE[@]}" mount --bind "$STATE/volumes" "$CONTROL_PLANE_STATE/volumes"
  start_containerd
  copy_imported_images "$CONTROL_PLANE_STATE" "$images" "$CONTAINERD_ADDRESS"
  protect_pod_network
  register_worker
  start_kube_proxy
  start_kubelet
  wait_for "the readiness of $NODE_NAME" 90 kubelet node_is_ready
  start_network_policies
)

start_workers() { local name; for name in $(workers); do start_worker "$name"; done; }
