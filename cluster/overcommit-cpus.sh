#!/usr/bin/env bash
# Runs the kubelet so that it counts at least so many CPUs. Usage: overcommit-cpus.sh COUNT COMMAND..., in a mount namespace of its own.
# Idle pods request CPU that they do not use: on two cores, a few agents leave no room for a build. The kubelet has no option for this,
# and counts folders in /sys. Pods see the real CPUs, and share them by their requests.
set -euo pipefail
count=$1; shift
system=/sys/devices/system

if [ "$(getconf _NPROCESSORS_ONLN)" -lt "$count" ]; then
  online=$(<$system/cpu/online) # stays true: the kubelet writes it into the cpuset of all pods
  mount --make-private /sys # the kubelet's other mounts must still reach containerd
  [ ! -d $system/node ] || mount -t tmpfs no-numa $system/node
  mount -t tmpfs cpus $system/cpu
  echo "$online" >$system/cpu/online
  for ((cpu = 0; cpu < count; cpu++)); do
    mkdir -p "$system/cpu/cpu$cpu"/{cache,topology}
    echo "$cpu" >"$system/cpu/cpu$cpu/topology/core_id"
    echo 0 >"$system/cpu/cpu$cpu/topology/physical_package_id"
  done
fi
exec "$@"
