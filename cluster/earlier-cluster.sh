# A cluster that release 45642b3 made, with Cilium as its pod network and a newer etcd: it goes on with its own programs, which are in
# the cache, until it is taken down. Sourced after the other parts, whose functions it replaces. Not run.
# shellcheck shell=bash

check_earlier_programs() {
  local name
  for name in etcd kube-apiserver containerd cilium-agent; do
    [ -x "$BIN/$name" ] || die "this cluster was made by an earlier release, and its program $name is not in $BIN any more: bring that folder back, or give the cluster up with ./mandala down"
  done
}

# The command line looks for these among the programs of this release, which nothing gets for such a cluster.
link_earlier_clients() {
  local name
  for name in helm kubectl; do
    if [ -x "$BIN/$name" ] && [ ! -e "$CACHE/bin/$name" ]; then mkdir -p "$CACHE/bin"; ln -sfn "$BIN/$name" "$CACHE/bin/$name"; fi
  done
}

write_pod_network() {
  mkdir -p "$STATE/cni/conf" "$STATE/cni/bin"
  cp "$BIN"/{loopback,portmap,cilium-cni} "$STATE/cni/bin/"
  cat >"$STATE/cni/conf/05-cilium.conflist" <<K
{"cniVersion":"0.3.1","name":"cilium","plugins":[{"type":"cilium-cni"},{"type":"portmap","capabilities":{"portMappings":true},"snat":true}]}
K
  write_containerd_config "$STATE/cni/bin" "$STATE/cni/conf"
}

start_cilium() {
  local tools=$STATE/cilium-tools
  mkdir -p "$tools"
  ln -sfn "$(command -v clang-16)" "$tools/clang"; ln -sfn "$(command -v llc-16)" "$tools/llc"
  ln -sfn "$(command -v bpftool)" "$tools/bpftool"
  launch cilium-agent "${IN_NODE[@]}" env K8S_NODE_NAME="$NODE_NAME" CILIUM_K8S_NAMESPACE=kube-system PATH="$tools:$PATH" \
    unshare --mount bash "$HERE/cilium-proc.sh" "$BIN/cilium-agent" \
    --k8s-kubeconfig-path="$STATE/pki/admin.kubeconfig" --lib-dir="$STATE/cilium" --cgroup-root="$RUN/node/cgroup2" --devices="$NODE_LINK" \
    --ipam=kubernetes --k8s-require-ipv4-pod-cidr=true --enable-ipv6=false --routing-mode=native --ipv4-native-routing-cidr="$POD_CIDR" \
    --auto-direct-node-routes=false --enable-ipv4-masquerade=true --kube-proxy-replacement=false --bpf-lb-sock=false \
    --identity-allocation-mode=crd --enable-policy=default --enable-l7-proxy=false --enable-hubble=false --enable-health-checking=false \
    --enable-endpoint-health-checking=false --enable-host-legacy-routing=true --preallocate-bpf-maps=false --cni-exclusive=false
}

# Everything that a first start makes is in its store and its containers' images. Cilium enforces policies itself.
start_cluster() {
  ensure_control_plane
  ensure containerd start_containerd
  wait_for_api_server
  ensure_controllers
  ensure kubelet start_kubelet
  ensure cilium-agent start_cilium
  ensure kube-proxy start_kube_proxy
  wait_for "the node's readiness" 90 cilium-agent node_is_ready
  wait_for_addons
}
