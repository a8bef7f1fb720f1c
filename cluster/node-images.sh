# The images that were imported into the first node. No node could pull them. Sourced, not run.
# shellcheck shell=bash
PINNED=io.cri-containerd.pinned

image_digests() { "$BIN/ctr" --address "$1" images ls | awk 'NR > 1 {print $1, $3}' | sort; } # socket

# Layers are unpacked when a container first needs them.
copy_imported_images() ( # the first node's state, its socket, a worker's socket
  exec 9>"$1/imported/.lock"; flock 9
  mapfile -t names < <(comm -23 <(image_digests "$2") <(image_digests "$3") | cut -d' ' -f1 | grep -xFf <(cat "$1"/imported/*))
  [ "${#names[@]}" -gt 0 ] || return 0
  "$BIN/ctr" --address "$2" images export --local - "${names[@]}" | "$BIN/ctr" --address "$3" images import --local --no-unpack - >/dev/null
)

# The kubelet removes unused images from a full disk, unless they are pinned. Each release of Mandala's own images has another tag, so
# earlier ones are unpinned. Languages are left alone: their tags are versions, and all are wanted.
pin_images() { # name...
  local name earlier
  for name; do
    if [[ $name =~ :[0-9a-f]{12}$ ]]; then
      for earlier in $("$BIN/ctr" images ls --quiet "labels.\"$PINNED\"" | grep -F "${name%:*}:" | grep -vxF "$name"); do
        "$BIN/ctr" images label "$earlier" "$PINNED=" >/dev/null
      done
    fi
    "$BIN/ctr" images label "$name" "$PINNED=pinned" >/dev/null
  done
}
