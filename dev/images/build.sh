#!/usr/bin/env bash
# Builds the images of our own processes, without a container engine. An image is not touched when nothing that goes into it has changed.
# Usage: dev/images/build.sh [--gpu] [NAME...]   prints one line per image: name, reference, tar file (to push, or for dev/local-cluster/import-images.sh)
#   NAME    operator, builder, activator, billing, bridge, gateway, market, backup, runner, runner-gpu or runner-cuda (default: all but the last two)
#   --gpu   also runner-gpu, the image of runners that have GPUs
# Environment:
#   IMAGES_BASE    a reference in a registry, or FILE.tar!REFERENCE; any image with glibc (default: the local cluster's Debian)
#   IMAGES_LLAMA_BASE  likewise, with llama-server in it: what runners stand on (default: the local cluster's image llama)
#   IMAGES_LLAMA_GPU_BASE  likewise, with llama.cpp's code for GPUs (default: the local cluster's image llama-gpu)
#   IMAGES_CUDA_BASE  likewise, with CUDA 12 and cuDNN 9; required for runner-cuda
#   IMAGES_PREFIX  what the references begin with (default: 10.43.0.20:5000/mandala/, the local registry)
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in ../local-cluster/lib ../local-cluster/settings java compiled; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
ALL="operator builder activator billing bridge gateway market backup runner"
OUTPUT=$CACHE/images
PREFIX=${IMAGES_PREFIX:-$REGISTRY/mandala/}

names=() gpu=""
for argument; do
  case $argument in
    --gpu) gpu=runner-gpu ;;
    runner-gpu) names+=(runner-gpu) ;;
    runner-cuda) [ -n "${IMAGES_CUDA_BASE:-}" ] || die "runner-cuda needs IMAGES_CUDA_BASE, an image with CUDA 12 and cuDNN 9"
      names+=(runner-cuda) ;;
    *) [[ " $ALL " == *" $argument "* ]] || die "there is no image '$argument'; usage: dev/images/build.sh [--gpu] [NAME...], with names out of: $ALL runner-gpu runner-cuda"
      names+=("$argument") ;;
  esac
done
# shellcheck disable=SC2206 # one word per name
[ "${#names[@]}" -gt 0 ] || names=($ALL)
[ -z "$gpu" ] || names+=("$gpu")

base_of() { # name of an image
  case $1 in
    runner) echo "${IMAGES_LLAMA_BASE:-$OUTPUT/service-llama.tar!$REGISTRY/mandala/llama:1}" ;;
    runner-gpu) echo "${IMAGES_LLAMA_GPU_BASE:-$OUTPUT/service-llama-gpu.tar!$REGISTRY/mandala/llama-gpu:1}" ;;
    runner-cuda) echo "$IMAGES_CUDA_BASE" ;;
    *) echo "${IMAGES_BASE:-$OUTPUT/base-debian.tar!$REGISTRY/mandala/debian:1}" ;;
  esac
}

make_bases() { # unless they are given or there
  local services=()
  [[ " ${names[*]} " != *" runner "* ]] || [ -n "${IMAGES_LLAMA_BASE:-}" ] || services+=(llama)
  [[ " ${names[*]} " != *" runner-gpu "* ]] || [ -n "${IMAGES_LLAMA_GPU_BASE:-}" ] || services+=(llama-gpu)
  [ -n "${IMAGES_BASE:-}" ] || "$REPOSITORY/dev/local-cluster/base-images.sh" debian
  [ "${#services[@]}" = 0 ] || "$REPOSITORY/dev/local-cluster/service-images.sh" "${services[@]}"
}

# A local base changes its name with its content; of another one we know the reference only.
base_identity() { case $1 in *.tar!*) echo "$(readlink -f "${1%%!*}")!${1#*!}" ;; *) echo "$1" ;; esac; }

module_of() { case $1 in runner*) echo runner-image ;; backup) echo cli ;; *) echo "$1" ;; esac; }

hash_file_of() { if [ "$1" = backup ]; then echo "$(cli_folder)/cli.hash"; else echo "$processes/$(module_of "$1").hash"; fi; }

child_of() { [ "$1" != market ] || "$REPOSITORY/p2p/build.sh"; } # the program that a process starts; its path changes with its sources

# A change of one process leaves the images of the others as they are.
tag_of() { # name of an image, program that it starts
  { echo "$1"; cat "$(hash_file_of "$1")" "$processes/images.hash" "$JDK/release"
    base_identity "$(base_of "$1")"; echo "$PREFIX"; uname -m; printf %s "${2#"$CACHE"}"; } | sha256sum | cut -c1-12
}

# The runner's class path with ONNX Runtime's GPU build, which is too large to download for every build.
write_cuda_classpath() {
  local version
  version=$(sed -n 's|.*<onnxruntime.version>\(.*\)</.*|\1|p' "$REPOSITORY/pom.xml")
  find_maven
  JAVA_HOME=$JDK "$MAVEN" -q -B -N -f "$REPOSITORY/pom.xml" dependency:copy \
    -Dartifact="com.microsoft.onnxruntime:onnxruntime_gpu:$version" -DoutputDirectory="$OUTPUT" >&2
  sed "s|[^:]*onnxruntime-$version\.jar|$OUTPUT/onnxruntime_gpu-$version.jar|" "$processes/runner-image.classpath" >"$1"
}

build() { # what the program takes for each image
  "$JDK/bin/java" -XX:+UseSerialGC -cp "$(cat "$processes/images.classpath")" network.mandala.images.Main "$OUTPUT" "$@" 2>&1 | tee "$OUTPUT/.last-build.log"
}

find_jdk
modules=(images)
for name in "${names[@]}"; do modules+=("$(module_of "$name")"); done
"$HERE/compile.sh" "${modules[@]}"
processes=$(processes_folder)
mkdir -p "$OUTPUT"
make_bases
exec 9>"$OUTPUT/.mandala.lock"
flock -n 9 || { say "waiting for another build of images"; flock 9; }
lines=() missing=() orders=()
for name in "${names[@]}"; do
  child=$(child_of "$name")
  tag=$(tag_of "$name" "$child"); tar=$OUTPUT/mandala-$name-$tag.tar
  lines+=("$name $PREFIX$name:$tag $tar")
  if [ -f "$tar" ]; then touch "$tar"; continue; fi
  classpath=$processes/$(module_of "$name").classpath
  if [ "$name" = runner-cuda ]; then classpath=$OUTPUT/runner-cuda.classpath; write_cuda_classpath "$classpath"; fi
  if [ "$name" = backup ]; then classpath=$OUTPUT/backup.classpath; sed 's|^[^:]*/mandala-suite-[^:]*:||' "$(cli_folder)/cli.classpath" >"$classpath"; fi
  missing+=("$name"); orders+=("$name" "$classpath" "$(base_of "$name")" "$PREFIX$name:$tag" "$tar" "$child")
done
if [ "${#missing[@]}" -gt 0 ]; then
  rm -rf "$OUTPUT"/.images-* # of a build that was killed
  need_free_space "$OUTPUT" 2 "for the images"
  with_progress "building the images of ${missing[*]}" build "${orders[@]}"
  grep 'class cache' "$OUTPUT/.last-build.log" >&2 || true
  # Of earlier sources the last three are kept, to go back and forth between branches.
  for name in "${missing[@]}"; do
    find "$OUTPUT" -maxdepth 1 -name "mandala-$name-????????????.tar" -printf '%T@ %p\n' | sort -rn | tail -n +4 | cut -d' ' -f2- | xargs -r rm -f
  done
fi
printf '%s\n' "${lines[@]}"
