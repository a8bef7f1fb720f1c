# What a machine's own Debian settings lack for making images. Sourced by settings.sh, not run.
# shellcheck shell=bash

# Debian's cloud images name their mirrors in a list ("mirror+file:"), which images lack and mmdebstrap rejects. Prints the first of them.
listed_debian_mirror() { # apt's folder
  { cat "$1"/sources.list "$1"/sources.list.d/*.{list,sources} || true; } 2>/dev/null |
    sed -nE '/^\s*#/d; s|.*mirror\+file:(//)?(/\S+).*|\2|p' | xargs -r cat 2>/dev/null | grep -m1 -oP '^https?://\S+/debian/?(?=\s|$)' || true
}

# The keys of Debian 12 and 13 both sign trixie and sid. Without them, apt's failure would look like the network's.
require_debian_keys() { # keyring
  grep -qsaE 'Archive Automatic Signing Key \((12/bookworm|13/trixie)\)' "$1" ||
    die "$1 lacks the keys that sign Debian 13, as on Ubuntu 22.04: install a newer debian-archive-keyring from packages.debian.org, or use K3s"
}

export MANDALA_DEBIAN_MIRROR=${MANDALA_DEBIAN_MIRROR-$(listed_debian_mirror /etc/apt)}
