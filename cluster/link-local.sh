#!/usr/bin/env bash
# Keeps pods from using IPv6 link-local addresses. Each pod has one, also in a cluster without IPv6, and kube-router's rules ignore them.
# So a pod could reach every pod on its bridge, and every port of its node.
# Usage: link-local.sh close|open DEVICE      DEVICE is the pods' bridge; a + at its end matches any rest of a name
set -euo pipefail
PATH=$PATH:/usr/sbin:/sbin:/var/lib/rancher/k3s/data/current/bin/aux # K3s brings ip6tables to a machine that lacks it.
CHAIN=MANDALA-LINK-LOCAL

mangle() { ip6tables -w -t mangle "$@"; }

# A cluster with IPv6 needs neighbor discovery and multicast membership. Only the kernel sends these, because no pod has raw sockets.
rules() {
  local type
  printf '*mangle\n:%s - [0:0]\n' $CHAIN
  for type in 131 132 133 135 136 143; do echo "-A $CHAIN -p ipv6-icmp --icmpv6-type $type -j RETURN"; done
  printf -- "-A $CHAIN %s -j DROP\n" "-s fe80::/10" "-d fe80::/10" "-d ff00::/8"
  echo COMMIT
}

close() { # device
  if [[ $1 != *+ ]]; then # ip6tables sees packets between the ports of a bridge only with this setting
    [ -e /proc/sys/net/bridge ] || modprobe br_netfilter
    sysctl -qw net.bridge.bridge-nf-call-ip6tables=1
  fi
  rules | ip6tables-restore -w --noflush
  mangle -C PREROUTING -i "$1" -j $CHAIN 2>/dev/null || mangle -I PREROUTING -i "$1" -j $CHAIN
}

open() { # device
  while mangle -D PREROUTING -i "$1" -j $CHAIN 2>/dev/null; do :; done
  if mangle -F $CHAIN 2>/dev/null; then mangle -X $CHAIN; fi
}

[[ $# == 2 && $1 =~ ^(close|open)$ ]] || { echo "usage: link-local.sh close|open DEVICE" >&2; exit 2; }
[ -e /proc/net/if_inet6 ] || exit 0 # This kernel has no IPv6.
trap 'echo "mandala: the link-local addresses of pods on $2 could not be filtered: this needs ip6tables, with the table mangle and br_netfilter" >&2' ERR
set -E
"$@"
