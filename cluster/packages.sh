#!/usr/bin/env bash
# Installs the Debian packages that the cluster needs and this machine lacks. Does nothing when all are there.
# Usage: packages.sh [PROGRAM[=PACKAGE]...]      more programs, each from the package of its name unless another is given
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=lib.sh
. "$HERE/lib.sh"
PATH=$PATH:/usr/sbin:/sbin

# What proves that a package is there, then the package: a program on the path, or a file that starts with a slash.
# On Ubuntu, mmdebstrap needs gpg to select Debian's keyring, and only recommends it.
NEEDED="
iptables iptables
ipset ipset
conntrack conntrack
socat socat
mmdebstrap mmdebstrap
gpg gpg
/usr/share/keyrings/debian-archive-keyring.gpg debian-archive-keyring
ip iproute2
ps procps
openssl openssl
curl curl
xz xz-utils
/etc/ssl/certs/ca-certificates.crt ca-certificates
"

missing=()
while read -r proof package; do
  [ -n "$proof" ] || continue
  case $proof in
    /*) [ -e "$proof" ] ;;
    *) command -v "$proof" >/dev/null ;;
  esac || missing+=("$package")
done <<<"$NEEDED"
for wanted; do command -v "${wanted%=*}" >/dev/null || missing+=("${wanted#*=}"); done
[ "${#missing[@]}" -gt 0 ] || exit 0

command -v apt-get >/dev/null || die "these packages are missing and only Debian's apt-get can install them for you: ${missing[*]}"
[ "$(id -u)" = 0 ] || die "these packages are missing and installing them needs root: ${missing[*]}"

# Automatic updates hold apt's locks on a new machine. DPkg::Lock::Timeout would wait only for dpkg's, and not for those of lists and downloads.
apt_when_idle() {
  local said
  for _ in {1..120}; do
    echo "$title" >"$step_title"
    if said=$(LC_ALL=C apt-get "$@" 2>&1); then return; fi
    [[ $said == *"Could not get lock"* ]] || { echo "$said"; return 1; }
    echo "waiting for another program that uses apt" >"$step_title"
    sleep 5
  done
  die "another program has used apt for ten minutes: run this again when it has ended. $(grep -m1 "Could not get lock" <<<"$said")"
}

install_missing() {
  export DEBIAN_FRONTEND=noninteractive
  apt_when_idle update -q
  apt_when_idle install -q -y --no-install-recommends "${missing[@]}"
}
step_title=$PROGRESS_FILE.$$
title="installing Debian packages: ${missing[*]}"
with_progress "$title" install_missing
