# Writes container images without a container engine: a folder in the OCI image layout, made of layer archives.
# Sourced, not run. Same layers, same bytes: nothing in an image tells when or where it was made.
# shellcheck shell=bash
IMAGES=$CACHE/images

architecture() { case $(uname -m) in aarch64) echo arm64 ;; *) echo amd64 ;; esac; }

digest() { sha256sum "$1" | cut -d' ' -f1; }

layout_begin() { # folder
  rm -rf "$1"; mkdir -p "$1/blobs/sha256"
  printf '{"imageLayoutVersion":"1.0.0"}' >"$1/oci-layout"
  : >"$1/.manifests"
}

blob() { # layout, file: moves it in, prints its digest
  local sum; sum=$(digest "$2")
  mv "$2" "$1/blobs/sha256/$sum"; echo "$sum"
}

# Archives a folder as a layer and prints one line that describes it to layout_image. Owners are kept, times are not.
layout_layer() { # layout, folder
  local archive="$1/.layer.tar" id sum size
  tar --create --file "$archive" --directory "$2" --sort=name --mtime=@0 --numeric-owner --format=gnu .
  # A better compression saves a tenth of the size and takes twice the time. Igzip takes a fifth of gzip's.
  "$(command -v igzip || echo gzip)" -c -n -1 <"$archive" >"$archive.gz" & id=$(digest "$archive"); wait $!
  mv "$archive.gz" "$archive"
  size=$(stat -c %s "$archive"); sum=$(blob "$1" "$archive")
  echo "$id $sum $size application/vnd.oci.image.layer.v1.tar+gzip"
}

# Begins a layout with the only layer of an image that was made here, and prints the line that describes it to layout_image.
layout_on() { # layout, folder of the image
  local blobs=$2/blobs/sha256 manifest config id sum size type
  layout_begin "$1"
  manifest=$(sed -E 's/.*"digest":"sha256:([0-9a-f]+)".*/\1/' "$2/index.json")
  read -r config type sum size < <(sed -E 's/.*"config":\{[^}]*"digest":"sha256:([0-9a-f]+)".*"layers":\[\{"mediaType":"([^"]+)","digest":"sha256:([0-9a-f]+)","size":([0-9]+).*/\1 \2 \3 \4\n/' "$blobs/$manifest")
  id=$(sed -E 's/.*"diff_ids":\["sha256:([0-9a-f]+)".*/\1/' "$blobs/$config")
  ln "$blobs/$sum" "$1/blobs/sha256/"
  echo "$id $sum $size $type"
}

unpack_layer() { # layout, the line that describes the layer, folder
  local sum; sum=$(cut -d' ' -f2 <<<"$2"); mkdir -p "$3"
  tar --extract --file "$1/blobs/sha256/$sum" --directory "$3" --numeric-owner
}

list() { local IFS=,; echo "$*"; }

# Adds one image. Labels say which versions of what it holds.
layout_image() { # layout, name, config (JSON members, may be empty), labels ("key=value" lines), layer lines
  local layout=$1 name=$2 config=$3 labels=$4 line id sum size type ids=() layers=() members=() config_sum config_size
  while read -r id sum size type; do
    ids+=("\"sha256:$id\""); layers+=("{\"mediaType\":\"$type\",\"digest\":\"sha256:$sum\",\"size\":$size}")
  done <<<"$5"
  while IFS= read -r line; do [ -z "$line" ] || members+=("\"${line%%=*}\":\"${line#*=}\""); done <<<"$labels"
  printf '{"architecture":"%s","os":"linux","config":{%s"Labels":{%s}},"rootfs":{"type":"layers","diff_ids":[%s]}}' \
    "$(architecture)" "${config:+$config,}" "$(list "${members[@]}")" "$(list "${ids[@]}")" >"$layout/.config"
  config_size=$(stat -c %s "$layout/.config"); config_sum=$(blob "$layout" "$layout/.config")
  printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":{"mediaType":"application/vnd.oci.image.config.v1+json","digest":"sha256:%s","size":%s},"layers":[%s]}' \
    "$config_sum" "$config_size" "$(list "${layers[@]}")" >"$layout/.manifest"
  size=$(stat -c %s "$layout/.manifest"); sum=$(blob "$layout" "$layout/.manifest")
  printf '{"mediaType":"application/vnd.oci.image.manifest.v1+json","digest":"sha256:%s","size":%s,"annotations":{"io.containerd.image.name":"%s"}}\n' \
    "$sum" "$size" "$name" >>"$layout/.manifests"
}

layout_end() { # layout, target folder
  local manifests=(); mapfile -t manifests <"$1/.manifests"
  printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[%s]}' "$(list "${manifests[@]}")" >"$1/index.json"
  rm -f "$1"/.[a-z]*
  mv --no-target-directory "$1" "$2"
}

# Images share layers by hard links, so tar sees a change and ends with 1 when another image is made or removed. Their content stays the same.
print_archive() { # folder
  tar --create --warning=no-file-changed --directory "$1" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner oci-layout index.json blobs || [ $? = 1 ]
}

# For programs that take an image as one file.
archive_image() { # folder, tar file
  print_archive "$1" >"$2.$$"
  mv "$2.$$" "$2"
}

# A folder to make an image in, empty. It is gone at the end of the subshell, whatever that is; what kill -9 leaves goes with the next one.
make_work() { # folder
  # shellcheck disable=SC2064
  trap "remove_work '$1'" EXIT
  remove_work "$1"; mkdir -p "$1"; chmod 755 "$1"
}

remove_work() { umount -l "$1"/*.merged 2>/dev/null || true; rm -rf "$1"; }

# Of earlier versions the last one is kept, to go back and forth between branches.
make_current() { # name, folder
  ln -sfn "$2" "$IMAGES/$1"; touch "$IMAGES/$2"
  keep_newest 2 "$1"
}

# A version that the existing cluster was given stays too: a cluster of an earlier release cannot make it again.
keep_newest() { # how many, name of an image
  local version
  find "$IMAGES" -maxdepth 1 -regextype posix-extended -regex ".*/$2-[0-9a-f]{12}(\.tar)?" -printf '%T@ %f\n' |
    sort -rn | tail -n +$(($1 + 1)) | while read -r _ version; do
    grep --quiet --no-messages --fixed-strings "/$version" "$STATE/facts.properties" || rm -rf "${IMAGES:?}/$version"
  done
}

# Takes the package from the registry that this machine uses. It needs conda.sh.
unpack_npm_package() { # "NAME@VERSION INTEGRITY", folder
  local file integrity
  find_npm; mkdir -p "$2"
  file=$2/$(cd "$2" && npm pack --silent "${1% *}")
  integrity=sha512-$(openssl dgst -sha512 -binary "$file" | base64 -w0)
  [ "$integrity" = "${1#* }" ] || die "the archive of ${1% *} is not the expected one: it has $integrity"
  tar --extract --file "$file" --directory "$2" --strip-components 1 --no-same-owner
  rm "$file"
}
