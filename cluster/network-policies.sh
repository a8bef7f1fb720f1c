# NetworkPolicies, enforced from a pod's first packet. Sourced, not run.
# shellcheck shell=bash
PODS_WITH_RULES=mandala-pods-with-rules # an ipset

create_set_of_pods() { in_netns ipset create "$PODS_WITH_RULES" hash:ip -exist; }

# A pod gets its rules about 0.2 s after its start, and has none before. Until then it may begin no connection; only questions to the
# cluster's DNS pass, because a resolver repeats a lost one after five seconds, while TCP tries again after one.
block_pods_without_rules() {
  create_set_of_pods
  if in_netns iptables -w -t mangle -S PREROUTING | grep -q -- "-s $NODE_POD_CIDR .*$PODS_WITH_RULES"; then return; fi
  in_netns iptables -w -t mangle -F PREROUTING
  in_netns iptables -w -t mangle -A PREROUTING -s "$NODE_POD_CIDR" -p udp -d "$DNS_SERVICE_IP" --dport 53 -j ACCEPT
  in_netns iptables -w -t mangle -A PREROUTING -s "$NODE_POD_CIDR" -m conntrack --ctstate NEW -m set ! --match-set "$PODS_WITH_RULES" src -j DROP
}

# What is forbidden fails at once, as "no route to host". By itself kube-router refuses it like a port at which nobody listens.
write_iptables_restore() { # folder
  mkdir -p "$1"
  cat >"$1/iptables-restore" <<K
#!/bin/sh
sed 's/-j REJECT *\$/-j REJECT --reject-with icmp-admin-prohibited/' | exec $(command -v iptables-restore) "\$@"
K
  chmod 755 "$1/iptables-restore"
}

start_network_policies() {
  write_iptables_restore "$STATE/network-policies"
  launch network-policies "${IN_NODE[@]}" env PATH="$STATE/network-policies:$BIN:$PATH" "$BIN/network-policies" --kubeconfig "$STATE/pki/network-policies.kubeconfig" \
    --node "$NODE_NAME" --service-cidr "$SERVICE_CIDR" --allowed-set "$PODS_WITH_RULES"
  wait_for "the start of the network policies" 60 network-policies has_policy_rules
}

stop_network_policies() {
  local chain
  end network-policies
  in_netns iptables -w -t mangle -F PREROUTING
  for chain in FORWARD INPUT OUTPUT; do in_netns iptables -w -F "KUBE-ROUTER-$chain"; done
}

has_policy_rules() { in_netns iptables -w -S KUBE-ROUTER-FORWARD; }
