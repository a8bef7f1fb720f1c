#!/usr/bin/env bash
# Answers at the metadata addresses of clouds, inside the node's network namespace, until the cluster stops.
# Tests of network policies then fail if a policy is missing, and none of their packets can reach a real metadata service.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings processes network; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
PATH=$PATH:/usr/sbin:/sbin

for address in 169.254.169.254 100.100.100.200; do
  name=metadata-$address
  in_netns ip addr replace "$address/32" dev lo scope host
  pid_of "$name" >/dev/null || launch "$name" nsenter --net=/run/netns/"$NETNS" socat "TCP-LISTEN:80,bind=$address,fork,reuseaddr" /dev/null
  wait_for "the start of the stand-in at $address" 30 "$name" in_netns socat -u /dev/null "TCP:$address:80"
done
