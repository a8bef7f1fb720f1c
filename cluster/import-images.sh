#!/usr/bin/env bash
# Gives images to each node's containerd, as if they had been pulled. Usage: import-images.sh IMAGE...
# An image is a folder in the OCI image layout, or a tar file. What was imported into this containerd before is skipped; what counts is its
# content, not its name.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings images node-images; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
[ -S "$CONTAINERD_SOCKET" ] || die "the cluster does not run: start it first"
[ "$#" -gt 0 ] || die "usage: import-images.sh IMAGE..."

require_file() { [ -e "$1" ] || die "there is no image file $1"; }

# The files that our caches name after a hash of their content need not be read again to be known.
identity() { readlink -m "$1" | grep -oE '[^/]+-[0-9a-f]{12}(\.tar)?$' || { require_file "$1"; content_hash "$1"; }; }

content_hash() { if [ -d "$1" ]; then sha256sum <"$1/index.json"; else sha256sum <"$1"; fi | cut -c1-40; }

index_of() { if [ -d "$1" ]; then cat "$1/index.json"; else tar --extract --to-stdout --occurrence=1 --file "$1" index.json; fi; }

names_in() { # file
  index_of "$1" | grep -oE '"io\.containerd\.image\.name":"[^"]+"' | cut -d'"' -f4 | sort -u
}

ctr() { "$BIN/ctr" "$@" 2>&1; }

# One at a time: containerd can fail when two imports unpack a layer that they share.
import() ( # file
  exec 9>"$STATE/imported/.lock"; flock 9
  if [ -d "$1" ]; then print_archive "$1" | ctr images import -; else ctr images import "$1"; fi
)

# Whether all images that an earlier import of this file brought are still there: the kubelet removes some when the disk is full.
is_imported() { # mark
  [ -s "$1" ] && ! grep -vxFf <(echo "$present") "$1" >/dev/null
}

mkdir -p "$STATE/imported"
present=$(ctr images ls --quiet)
for file; do
  mark=$STATE/imported/$(identity "$file")
  ! is_imported "$mark" || continue # also when newer images have replaced the file in the cache
  require_file "$file"
  output=$(import "$file") || die "containerd could not import $file: $output"
  names_in "$file" >"$mark" || true # an archive of Docker's is imported again each time
  mapfile -t names <"$mark"
  pin_images "${names[@]}"
done

# A worker that does not run gets them when it starts.
for worker in $(workers); do
  socket=$RUN/workers/$worker/$CONTAINERD_SOCKET_IN_RUN
  if ctr --address "$socket" --connect-timeout 1s version >/dev/null; then copy_imported_images "$STATE" "$CONTAINERD_SOCKET" "$socket"; fi
done
