#!/usr/bin/env bash
# Runs inside the virtual machine. It starts the node from a login shell, with the functions and the cgroup that ./mandala up uses.
# Usage: start-node.sh NAME
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings processes cgroups network node network-policies workers ../tests/cluster/checks; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
export PATH=$BIN:$PATH

# An emulated machine needs more time, and has none to spare for ten questions a second.
wait_for() { within $(($2 * 10)) "${@:4}" || { tail "$STATE/logs/$3.log"; die "$1 did not happen"; }; }

# Under emulation, kubectl takes seconds to start.
node_is_ready() {
  in_netns curl -fsS --cacert "$STATE/pki/ca.crt" --cert "$STATE/pki/node.crt" --key "$STATE/pki/node.key" \
    "https://$CONTROL_PLANE_IP:6443/api/v1/nodes/$NODE_NAME" | grep KubeletReady
}

# Unlike the other workers, this one has its machine to itself.
reserved_memory_mib() { echo "$KUBERNETES_MEMORY_MIB"; }
use_worker "$1"
CGROUP=${CGROUP%/*}

ip netns add "$NETNS"
ip link set eth1 netns "$NETNS" name "$NODE_LINK"
configure_worker_network
"$HERE/build-profile.sh" load
make_cgroups
systemd-run --quiet --wait -p IOWeight=50 true # for a unit with other controllers, systemd turns off those that it does not need
start_node_namespace
enter_node_namespace
start_containerd
protect_pod_network
start_kube_proxy
start_kubelet
wait_for "the readiness of $NODE_NAME" 30 kubelet node_is_ready
start_network_policies
