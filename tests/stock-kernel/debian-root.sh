#!/usr/bin/env bash
# Prints the folder of a Debian 13 with Debian's own kernel, systemd and AppArmor. The first call installs it into the cache.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings debian; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
PACKAGES=linux-image-cloud-amd64,systemd-sysv,udev,dbus,dbus-user-session,apparmor,openssh-server,iptables,ipset,conntrack,iproute2,procps,curl,busybox,bubblewrap
root=$CACHE/stock-kernel/debian-$(sha256sum <<<"$PACKAGES" | cut -c1-12)

install_debian() {
  local mirror; mirror=$(debian_mirror)
  "$HERE/packages.sh"
  rm -rf --one-file-system "$CACHE"/stock-kernel/debian-*
  PATH=/usr/sbin:/usr/bin:/sbin:/bin unshare --mount mmdebstrap --variant=minbase --include="$PACKAGES" --dpkgopt=force-unsafe-io \
    --aptopt='Acquire::Languages "none"' --aptopt='Acquire::Check-Valid-Until "false"' trixie "$root.new" ${mirror:+"$mirror"}
  mv "$root.new" "$root"
}

mkdir -p "$CACHE/stock-kernel"
exec 9>"$CACHE/stock-kernel/lock"; flock 9
[ -d "$root" ] || with_progress "installing Debian 13 for the virtual machine, once" install_debian
echo "$root"
