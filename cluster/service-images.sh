#!/usr/bin/env bash
# Makes the images of the services that agents use, one recipe in services/ for each: ready-made programs of conda-forge over the Debian base
# image, Debian packages, or programs that the cluster has too.
# Usage: service-images.sh [NAME...]      (default: all)
# Result: $MANDALA_CACHE/images/service-<name>-<hash>, a folder in the OCI image layout, with service-<name> as a link to the current one.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in lib settings images debian sid conda stand-ins; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
PATH=$PATH:/usr/sbin:/sbin

# What a recipe may set.
defaults() {
  TITLE="" IMAGE="" CONFIG="" RUNS_AS=$USER_ID:$USER_ID
  CONDA=""           # the lock file in packages/, which becomes /opt/<name>
  COMMANDS=()        # its programs that stay, with the libraries that they need
  COMMANDS_IN=/usr/local/bin # the folder of the path that has them
  KEEP=()            # patterns of other files that stay
  PACKAGES=()        # Debian packages
  FROM_SID=""        # set when they are from sid; sid.sh pins the first one
  PROGRAMS_INSIDE=() # programs of $CACHE/bin
  FILES=""           # a folder beside the recipe that it needs
  ENVIRONMENT=()     # variables of the image, each as NAME=value
  LABELS=""          # of the image, a line for each: name=value, as JSON has it between quotes
  DATA_NEEDS=""      # a word in images of existing clusters whose data only they can read
  prepare() { :; }   # folder of the image's upper layer: what the packages find there
  finish() { :; }    # that folder: what else there is to do
  # A stand-in for a public image sets these. It gets neither our user nor our variables.
  PUBLIC_USER=""     # what the public image runs as: root, unless its Dockerfile names a user
  USERS=()           # each as NAME:ID:HOME
  VOLUMES=()         # the folders that it declares
  LACKS=()           # files of Debian's layer that it does without
}

# As JSON members. A stand-in's recipe names what else it has in CONFIG.
image_config() {
  local path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin config variable volumes
  if [ -z "$PUBLIC_USER" ]; then config=$(common_config "$RUNS_AS"); else
    [[ :$path: == *:$COMMANDS_IN:* ]] || path+=:$COMMANDS_IN
    config="\"Env\":[\"PATH=$path\"]"
    [ "$PUBLIC_USER" = root ] || config+=",\"User\":\"$PUBLIC_USER\""
  fi
  for variable in "${ENVIRONMENT[@]}"; do config=${config/\"PATH=/\"$variable\",\"PATH=}; done
  if [ "${#VOLUMES[@]}" -gt 0 ]; then volumes=$(printf '"%s":{},' "${VOLUMES[@]}") config+=",\"Volumes\":{${volumes%,}}"; fi
  echo "$config${CONFIG:+,$CONFIG}"
}

# Puts programs of conda-forge into an image. Most of what comes with them is for those who compile: it stays out.
add_conda() { # upper folder
  local home=/opt/$CONDA target=$1/opt/$CONDA command files
  conda_install "$CONDA" "$work/environment" "$home"
  cd "$work/environment"
  # shellcheck disable=SC2206 # patterns
  files=("${COMMANDS[@]/#/bin/}" ${KEEP[@]})
  mapfile -t -O "${#files[@]}" files < <(needed_libraries "${files[@]}")
  mkdir -p "$target/ssl" "$1$COMMANDS_IN"
  tar --create --dereference --hard-dereference "${files[@]}" | tar --extract --directory "$target" --no-same-owner
  cd /
  if command -v strip >/dev/null; then
    find "$target" -type f \( -path '*/bin/*' -o -name '*.so*' \) -exec strip --strip-unneeded {} + 2>/dev/null || true # some are scripts
  fi
  ln -s /etc/ssl/certs/ca-certificates.crt "$target/ssl/cert.pem" # one place to trust a certificate, for all programs of the image
  for command in "${COMMANDS[@]}"; do ln -s "$home/bin/$command" "$1$COMMANDS_IN/$command"; done
}

# The base image is made by another process, while packages are fetched here.
await_debian() {
  while [ ! -d "$IMAGES/$(debian_image)" ]; do
    kill -0 "$debian" 2>/dev/null || [ -d "$IMAGES/$(debian_image)" ] || die "the base image debian could not be made"
    sleep 0.2
  done
}

# The other packages and all libraries come from the same archive as the pinned one.
install_from_sid() { # lower, upper
  local archive sources=etc/apt/sources.list; archive=$(sid_archive "${PACKAGES[0]}")
  mkdir -p "$2/etc/apt"
  awk -v archive="$archive" '$1 == "deb" {$(NF - 2) = archive; print; exit}' "$1/$sources" >"$2/$sources"
  install_over "$1" "$2" sid "${PACKAGES[0]}=$(pinned_version "${PACKAGES[0]}")" "${PACKAGES[@]:1}"
  rm "$2/$sources"
}

make_image() { # name, target; the recipe's variables are set
  local work=$IMAGES/.service-$1 layout lower upper layers labels program package
  layout=$work/layout lower=$work/debian upper=$work/upper
  make_work "$work"; mkdir "$upper"
  labels=$LABELS$'\n'
  if [ -n "$CONDA" ]; then add_conda "$upper"; labels+=$(lock_lines "$CONDA" | awk '$5 == "asked" {print "network.mandala." $1 "=" $2}')$'\n'; fi
  await_debian
  layers=$(layout_on "$layout" "$IMAGES/$(debian_image)")
  if [ "${#PACKAGES[@]}" -gt 0 ]; then
    unpack_layer "$layout" "$layers" "$lower"
    prepare "$upper"
    if [ -n "$FROM_SID" ]; then install_from_sid "$lower" "$upper"; else install_over "$lower" "$upper" "" "${PACKAGES[@]}"; fi
    finish_upper "$upper"
    for package in "${PACKAGES[@]}"; do labels+="network.mandala.$package=$(package_version "$upper" "$package")"$'\n'; done
  fi
  for program in "${PROGRAMS_INSIDE[@]}"; do install -D -m 755 "$CACHE/bin/$program" "$upper/usr/local/bin/$program"; done
  [ -z "$PUBLIC_USER" ] || replace_users "$upper" "$layout/blobs/sha256/$(cut -d' ' -f2 <<<"$layers")" "${USERS[@]}"
  hide_files "$upper" "${LACKS[@]}"
  finish "$upper"
  layers+=$'\n'$(layout_layer "$layout" "$upper")
  layout_image "$layout" "$REGISTRY/$IMAGE" "$(image_config)" "$labels" "$layers"
  layout_end "$layout" "$2"
}

recipe_hash() { # name: what the image depends on
  local program
  {
    cat "$HERE"/{service-images,stand-ins,debian,images}.sh "$HERE/services/$1.sh"; architecture
    debian_image
    [ -z "$FILES" ] || find "$HERE/$FILES" -type f -print0 | LC_ALL=C sort -z | xargs -0 cat
    [ -z "$CONDA" ] || lock_lines "$CONDA"
    [ -z "$FROM_SID" ] || pinned_version "${PACKAGES[0]}"
    for program in "${PROGRAMS_INSIDE[@]}"; do readlink -f "$CACHE/bin/$program"; done
  } | sha256sum | cut -c1-12
}

# The image that the existing cluster was given, when the recipe says that no other can read its data.
image_of_cluster() { # name
  local folder
  [ -n "$DATA_NEEDS" ] || return 0
  folder=$(sed -n 's/^base.images=//p' "$STATE/facts.properties" 2>/dev/null | grep -oE "service-$1-[0-9a-f]{12}") || return 0
  grep --recursive --text --quiet --no-messages "$DATA_NEEDS" "$IMAGES/$folder"{,.tar} || return 0
  [ -d "$IMAGES/$folder" ] || unpack_archive "$folder" || die "the image $IMAGES/$folder.tar of this cluster could not be unpacked"
  echo "$folder"
}

# Earlier releases kept an image as a tar file.
unpack_archive() { # name of the folder
  local work=$IMAGES/.$1
  rm -rf "$work" && mkdir "$work" && tar --extract --file "$IMAGES/$1.tar" --directory "$work" && mv "$work" "$IMAGES/$1"
}

make() ( # name: what a recipe says stays in this subshell, and so does its lock
  exec 9>"$IMAGES/.service-$1.lock"; flock 9
  defaults
  # shellcheck source=/dev/null
  . "$HERE/services/$1.sh"
  for program in "${PROGRAMS_INSIDE[@]}"; do [ -x "$CACHE/bin/$program" ] || die "the program $program is missing: programs.sh gets it"; done
  folder=$(image_of_cluster "$1")
  folder=${folder:-service-$1-$(recipe_hash "$1")}
  if [ ! -d "$IMAGES/$folder" ]; then
    [ "$(id -u)" = 0 ] || die "making the $TITLE image needs root: run this with sudo"
    need_free_space "$IMAGES" 2 "to make the $TITLE image"
    with_progress "making the $TITLE image, once" make_image "$1" "$IMAGES/$folder"
  fi
  make_current "service-$1" "$folder"
)

names=("$@")
if [ "$#" = 0 ]; then for recipe in "$HERE"/services/*.sh; do names+=("$(basename "$recipe" .sh)"); done; fi
for name in "${names[@]}"; do
  [ -f "$HERE/services/$name.sh" ] || die "there is no recipe for an image '$name' in services/"
done
mkdir -p "$IMAGES"
"$HERE/base-images.sh" debian & debian=$!
for name in "${names[@]}"; do make "$name"; done
wait "$debian"
