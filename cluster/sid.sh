# Pins the packages of Debian's development suite, sid, whose mirrors keep only the newest version. Sourced after lib.sh and debian.sh, not run.
# Environment: MANDALA_DEBIAN_SNAPSHOT (default: Debian's archive of the day when sid had these versions).
# shellcheck shell=bash
SID_SNAPSHOT=${MANDALA_DEBIAN_SNAPSHOT:-https://snapshot.debian.org/archive/debian/20261030T120000Z}

pinned_version() { # package
  case $1 in
    containerd) echo 2.1.9+ds1-5 ;;
    llama.cpp-tools) echo 1:0.7.0+dfsg-2 ;;
    prometheus) echo 3.5.3+ds1-6 ;;
    *) die "sid.sh pins no version of $1" ;;
  esac
}

# Only chooses the archive: apt checks the signatures when it fetches the package.
has_pinned_version() ( # URL of an archive, package
  work=$(mktemp -d); trap 'rm -rf "$work"' EXIT
  /usr/lib/apt/apt-helper -qq -o APT::Sandbox::User=root download-file "${1%/}/dists/sid/main/binary-$(dpkg --print-architecture)/Packages.xz" \
    "$work/Packages.xz" >/dev/null 2>&1 || return 1
  /usr/lib/apt/apt-helper cat-file "$work/Packages.xz" |
    awk -v name="$2" -v version="$(pinned_version "$2")" '$1 == "Package:" {package = $2} package == name && $0 == "Version: " version {found = 1} END {exit !found}'
)

sid_archive() { # package: prints this machine's mirror while that has the pinned version, and the snapshot after that
  local mirror archive; mirror=$(debian_mirror)
  for archive in "${mirror:-http://deb.debian.org/debian}" "$SID_SNAPSHOT"; do
    if has_pinned_version "$archive" "$1"; then echo "$archive"; return; fi
  done
  die "$1 $(pinned_version "$1") is neither in this machine's Debian mirror nor at $SID_SNAPSHOT: check the network, or name a copy of that archive in MANDALA_DEBIAN_SNAPSHOT"
}
