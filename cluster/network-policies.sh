# The pods' network and its NetworkPolicies. Sourced, not run.
#
# A developer's cluster is as harsh as K3s: pods share a bridge, and get kube-router's rules a moment after their start. A server routes
# its pods instead, and holds their packets until they have rules. So does a developer's cluster whose kernel cannot filter on a bridge.
# shellcheck shell=bash
POD_BRIDGE=cni0
PODS_WITH_RULES=mandala-pods-with-rules # an ipset

pods_are_bridged() { in_netns ip link show "$POD_BRIDGE" >/dev/null 2>&1; }

can_filter_bridges() {
  [ -e /proc/sys/net/bridge ] || modprobe br_netfilter || return
  in_netns sysctl -qw net.bridge.bridge-nf-call-iptables=1 &&
    in_netns iptables -w -t mangle -A FORWARD -m physdev --physdev-is-bridged &&
    in_netns iptables -w -t mangle -D FORWARD -m physdev --physdev-is-bridged
}

# Call it once for a new network namespace, before its first pod.
choose_pod_network() {
  if is_server || is_of_earlier_release; then return; fi
  can_filter_bridges 2>/dev/null && in_netns ip link add "$POD_BRIDGE" type bridge 2>/dev/null || true
}

say_if_pods_are_routed() {
  is_server || is_of_earlier_release || pods_are_bridged ||
    say "warning: pods are routed here, which hides faults that K3s shows. Their bridge needs the kernel modules bridge, br_netfilter and xt_physdev, and a new start of the cluster"
}

# The bridge is set up as flannel does it on K3s.
pod_network_plugin() {
  if pods_are_bridged; then
    echo "\"type\": \"bridge\", \"bridge\": \"$POD_BRIDGE\", \"isGateway\": true, \"hairpinMode\": true, \"forceAddress\": true"
  else
    echo '"type": "ptp"'
  fi
}

# A bridge gets only what "mandala server up" adds to K3s.
protect_pod_network() {
  if pods_are_bridged; then
    in_netns "$HERE/link-local.sh" close "$POD_BRIDGE"
  else
    in_netns "$HERE/link-local.sh" close veth+
    block_pods_without_rules
  fi
}

create_set_of_pods() { in_netns ipset create "$PODS_WITH_RULES" hash:ip -exist; }

# A pod has no rules at its start. Until it gets them, it may begin no connection; only questions to the cluster's DNS pass, because a
# resolver repeats a lost one after five seconds, while TCP tries again after one.
block_pods_without_rules() {
  create_set_of_pods
  if in_netns iptables -w -t mangle -S PREROUTING | grep -q -- "-s $NODE_POD_CIDR .*$PODS_WITH_RULES"; then return; fi
  in_netns iptables -w -t mangle -F PREROUTING
  in_netns iptables -w -t mangle -A PREROUTING -s "$NODE_POD_CIDR" -p udp -d "$DNS_SERVICE_IP" --dport 53 -j ACCEPT
  in_netns iptables -w -t mangle -A PREROUTING -s "$NODE_POD_CIDR" -m conntrack --ctstate NEW -m set ! --match-set "$PODS_WITH_RULES" src -j DROP
}

# What is forbidden fails at once, as "no route to host". By itself kube-router refuses it like a port at which nobody listens.
# Its rules for bridged packets match nothing here, and a kernel without xt_physdev would refuse the whole table for them.
write_iptables_restore() { # folder
  mkdir -p "$1"
  cat >"$1/iptables-restore" <<K
#!/bin/sh
sed '/ -m physdev /d; s/-j REJECT *\$/-j REJECT --reject-with icmp-admin-prohibited/' | exec $(command -v iptables-restore) "\$@"
K
  chmod 755 "$1/iptables-restore"
}

start_network_policies() {
  local path=$BIN:$PATH hold=()
  if ! pods_are_bridged; then
    create_set_of_pods
    write_iptables_restore "$STATE/network-policies"
    path=$STATE/network-policies:$path hold=(--allowed-set "$PODS_WITH_RULES")
  fi
  launch network-policies "${IN_NODE[@]}" env PATH="$path" "$BIN/network-policies" --kubeconfig "$STATE/pki/network-policies.kubeconfig" \
    --node "$NODE_NAME" --service-cidr "$SERVICE_CIDR" "${hold[@]}"
  wait_for "the start of the network policies" 60 network-policies has_policy_rules
}

stop_network_policies() {
  local chain
  end network-policies
  in_netns iptables -w -t mangle -F PREROUTING
  for chain in FORWARD INPUT OUTPUT; do in_netns iptables -w -F "KUBE-ROUTER-$chain"; done
}

has_policy_rules() { in_netns iptables -w -S KUBE-ROUTER-FORWARD; }
