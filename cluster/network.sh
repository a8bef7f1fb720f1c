# The network of the cluster: one namespace, one cable to the host, one route, a few rules. Sourced, not run.
# Everything else that Kubernetes does to a network happens inside that namespace, so the host keeps its own.
# shellcheck shell=bash
RULE_MARK=mandala-local-cluster

# Settings of the whole machine that the cluster's programs change: noted before, put back after.
KERNEL_SETTINGS=(net.ipv4.ip_forward vm.overcommit_memory vm.panic_on_oom kernel.panic kernel.panic_on_oops
  kernel.keys.root_maxkeys kernel.keys.root_maxbytes net.core.bpf_jit_enable)

note_kernel_settings() { # once per boot: a second start must not note what the first one changed
  local boot setting file=$STATE/kernel-settings; boot=$(cat /proc/sys/kernel/random/boot_id)
  if [ -f "$file" ] && [ "$(head -1 "$file")" = "$boot" ]; then return; fi
  { echo "$boot"; for setting in "${KERNEL_SETTINGS[@]}"; do printf '%s=%s\n' "$setting" "$(sysctl -n "$setting" 2>/dev/null)"; done; } >"$file"
}

restore_kernel_settings() {
  local file=$STATE/kernel-settings line
  [ -f "$file" ] && [ "$(head -1 "$file")" = "$(cat /proc/sys/kernel/random/boot_id)" ] || return 0
  while read -r line; do
    case $line in *=?*) [ "$(sysctl -n "${line%%=*}" 2>/dev/null)" = "${line#*=}" ] || sysctl -qw "$line" 2>/dev/null || true ;; esac
  done < <(tail -n +2 "$file")
}

network_namespaces() { find /run/netns -maxdepth 1 \( -name "$NETNS" -o -name "$NETNS-worker-[0-9]" \) -printf '%f\n' 2>/dev/null || true; }

in_netns() { nsenter --net=/run/netns/"$NETNS" "$@"; }

rule() { # -A or -D, rest: one rule of ours, marked as ours
  local table=$1 verb=$2; shift 2
  iptables -w -t "$table" "$verb" "$@" -m comment --comment $RULE_MARK
}

# An address of the cluster that nobody has yet must fail at once. Sent on by the default route it would come back, round and round,
# and a connection so begun would not notice when its service appears.
refuse_unused_addresses() { # the range of pods that is routed to this node
  in_netns ip rule add pref 200 to "$SERVICE_CIDR" iif lo lookup main
  in_netns ip rule add pref 201 to "$SERVICE_CIDR" unreachable
  in_netns ip route add unreachable "$1" metric 4096
}

network_up() {
  if [ ! -d /run/netns ]; then touch "$STATE/made-run-netns"; fi
  [ -e /run/netns/"$NETNS" ] || ip netns add "$NETNS"
  if ! ip link show "$HOST_LINK" >/dev/null 2>&1; then
    ip link add "$HOST_LINK" type veth peer name "$NODE_LINK" netns "$NETNS"
    ip addr add "$HOST_IP"/30 dev "$HOST_LINK"
    ip link set "$HOST_LINK" up
    in_netns ip link set lo up
    in_netns ip addr add "$NODE_IP"/30 dev "$NODE_LINK"
    in_netns ip link set "$NODE_LINK" up
    in_netns ip route add default via "$HOST_IP"
    refuse_unused_addresses "$POD_CIDR"
    choose_pod_network
    is_of_earlier_release || in_netns iptables -w -t nat -A POSTROUTING -s "$POD_CIDR" -o "$NODE_LINK" -j MASQUERADE # pods reach the internet
  fi
  ip route replace "$SERVICE_CIDR" via "$NODE_IP" # so that the host reaches services, such as the registry, by their address
  sysctl -qw net.ipv4.ip_forward=1
  in_netns sysctl -qw net.ipv4.ip_forward=1
  rules_up
}

rules_up() {
  rules_down
  rule nat -A POSTROUTING -s "$LINK_CIDR" ! -o "$HOST_LINK" -j MASQUERADE
  rule filter -I FORWARD -i "$HOST_LINK" -j ACCEPT # a host with Docker or a firewall drops what it forwards
  if is_server; then server_rules; else rule filter -I FORWARD -o "$HOST_LINK" -j ACCEPT; fi
}

# Ports 80 and 443 lead to Traefik, by address translation so that it sees who calls. After "server up --peer", port 4001 leads to the market.
# Nothing else gets in, and pods reach no other port of this machine but DNS.
server_rules() {
  local ports chain protocol public=(80:8080 443:8443)
  if grep -qsx peers=yes "$SERVER_SETTINGS"; then public+=(4001:30401); fi
  for ports in "${public[@]}"; do
    for chain in PREROUTING OUTPUT; do
      rule nat -A $chain ! -d 127.0.0.0/8 -p tcp --dport "${ports%:*}" -m addrtype --dst-type LOCAL -j DNAT --to-destination "$NODE_IP:${ports#*:}"
    done
  done
  rule nat -A POSTROUTING -s "$LINK_CIDR" -o "$HOST_LINK" -m conntrack --ctstate DNAT -j MASQUERADE # a pod calls a public URL
  rule filter -I FORWARD -o "$HOST_LINK" -j DROP
  rule filter -I FORWARD -o "$HOST_LINK" -m conntrack --ctstate DNAT,ESTABLISHED,RELATED -j ACCEPT
  rule filter -I INPUT -i "$HOST_LINK" -m conntrack --ctstate NEW -j REJECT
  for protocol in udp tcp; do rule filter -I INPUT -i "$HOST_LINK" -p $protocol --dport 53 -j ACCEPT; done
}

has_rules() { [[ $(iptables -w -t nat -S) == *$RULE_MARK* && $(iptables -w -S) == *$RULE_MARK* ]]; }

rules_down() {
  local table line
  for table in nat filter; do
    while read -r line; do
      # shellcheck disable=SC2086
      iptables -w -t $table -D ${line#-A }
    done < <(iptables -w -t $table -S 2>/dev/null | grep -- "--comment $RULE_MARK" || true)
  done
}

network_down() {
  rules_down
  ip link del "$HOST_LINK" 2>/dev/null || true # takes the route and the other end with it
  local name
  for name in $(network_namespaces); do ip netns del "$name" 2>/dev/null || true; done
  if [ -f "$STATE/made-run-netns" ] && [ -z "$(ls -A /run/netns 2>/dev/null)" ]; then
    umount /run/netns 2>/dev/null || true; rmdir /run/netns 2>/dev/null || true
  fi
}
