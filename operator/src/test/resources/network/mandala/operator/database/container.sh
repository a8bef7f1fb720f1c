#!/usr/bin/env bash
# Runs a command as a container of a database's pod would. The caller has made new mount, PID and IPC namespaces.
# Usage: container.sh LAYOUT FOLDER [VOLUME:PATH...] -- [NAME=value...] -- COMMAND...
# FOLDER holds the pod's tmp, hosts and termination-log, and gets the environment for probes.
set -euo pipefail
layout=$(readlink -f "$1") pod=$2
shift 2
blob() { echo "$layout/blobs/${1/://}"; }
manifest=$(blob "$(jq -r '.manifests[0].digest' "$layout/index.json")")
config=$(blob "$(jq -r .config.digest "$manifest")")
volumes=$(jq -r '.config.Volumes // {} | keys[]' "$config")
root=${layout%/*/*}/tests/roots/${layout##*/}

unpack() (
  flock 9
  [ ! -d "$root" ] || return 0
  rm -rf "$root.new"
  mkdir -p "$root.new"/{data,backups,volume,tmp,proc,dev,sys}
  for layer in $(jq -r '.layers[].digest' "$manifest"); do tar --extract --file "$(blob "$layer")" --directory "$root.new"; done
  find "$root.new" -name '.wh.*' | while read -r mark; do rm -rf "$mark" "${mark/\/.wh./\/}"; done
  touch "$root.new/etc/hosts"
  mv "$root.new" "$root"
)
mkdir -p "${root%/*}"
[ -d "$root" ] || unpack 9>"$root.lock"

for volume in $volumes; do
  mkdir -p "$pod/volumes${volume%/*}"
  cp -a "$root$volume" "$pod/volumes$volume"
done
mount --bind -o ro "$root" "$root"
[ ! -d "$pod/../layer" ] || mount -t overlay -o "ro,lowerdir=$(readlink -f "$pod/../layer"):$root" overlay "$root"
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t tmpfs -o mode=755 tmpfs "$root/dev"
cp -a /dev/{null,zero,full,random,urandom,fd,stdin,stdout,stderr} "$root/dev"
mkdir -m 1777 "$root/dev/shm"
touch "$root/dev/termination-log"
mount --bind "$pod/termination-log" "$root/dev/termination-log"
mount --bind "$pod/hosts" "$root/etc/hosts"
mount --bind "$pod/tmp" "$root/tmp"
chown 65532:65532 "$pod/tmp" "$pod/termination-log"
while [ "$1" != -- ]; do
  chown 65532:65532 "${1%:*}"
  mount --bind "${1%:*}" "$root${1#*:}"
  shift
done
shift
# For each volume that the image declares, containerd mounts a copy of the image's folder. Where that is inside a volume of the pod, the
# mount point stays behind in it, and belongs to root.
for volume in $volumes; do
  mkdir -p "$root$volume"
  mount --bind "$pod/volumes$volume" "$root$volume"
done
mapfile -t environment < <(jq -r '.config.Env[]' "$config")
while [ "$1" != -- ]; do environment+=("$1"); shift; done
shift
printf '%s\0' "${environment[@]}" >"$pod/environment"
folder=$(jq -r '.config.WorkingDir // "/"' "$config")
exec chroot --userspec=65532:65532 --groups=65532 "$root" env -i --chdir="$folder" HOME=/ "${environment[@]}" "$@"
