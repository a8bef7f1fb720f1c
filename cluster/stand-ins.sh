# What makes an image of ours like the public one that it stands in for. Sourced, not run.
# operator/src/test/resources/public-images.yaml has the facts.
# shellcheck shell=bash

# What debian:trixie-slim lacks, and Debian's layer here has.
TRUST_FILES=(etc/ssl etc/ca-certificates.conf usr/lib/ssl usr/share/ca-certificates usr/bin/openssl)

hide_files() { # upper folder, files of lower layers...
  local file
  for file in "${@:2}"; do (umask 022; mkdir -p "$1/${file%/*}"; touch "$1/${file%/*}/.wh.${file##*/}"); done
}

# Replaces our user with those of the public image. Each has a group of the same name and number, and owns its home if that is in /home.
replace_users() { # upper folder, file of Debian's layer, NAME:ID:HOME...
  local user name id home
  install -d -m 755 "$1" "$1/etc"
  tar --extract --file "$2" --directory "$1" --numeric-owner --skip-old-files ./etc/{passwd,group,shadow,gshadow}
  sed -i '/^nonroot:/d' "$1"/etc/{passwd,group,shadow,gshadow}
  hide_files "$1" home/nonroot
  for user in "${@:3}"; do
    IFS=: read -r name id home <<<"$user"
    echo "$name:x:$id:$id::$home:/bin/bash" >>"$1/etc/passwd"; echo "$name:!:::::::" >>"$1/etc/shadow"
    echo "$name:x:$id:" >>"$1/etc/group"; echo "$name:!::" >>"$1/etc/gshadow"
    [[ $home != /home/* ]] || install -d -o "$id" -g "$id" "$1$home"
  done
}
