#!/usr/bin/env bash
# Builds the images of our own processes, without a container engine. An image is not touched when nothing that goes into it has changed.
# Usage: dev/images/build.sh [--gpu] [--cuda] [--layouts] [NAME...]   prints one line per image: name, reference, tar file to push
#   NAME    operator, builder, activator, billing, bridge, gateway, market, backup, runner, runner-gpu or runner-cuda (default: all but the last two)
#   --gpu   also runner-gpu, the image of runners that have GPUs
#   --cuda  also runner-cuda, for ONNX models on NVIDIA GPUs; it downloads several gigabytes
#   --layouts  names each image's folder in the OCI image layout instead, and writes no tar file; the folders share their layers
# Environment:
#   IMAGES_BASE    a reference in a registry, or LAYOUT!REFERENCE with a folder or tar file; any image with glibc, for the operator and the builder also with Perl and GNU's tools (default: the local cluster's Debian)
#   IMAGES_LLAMA_BASE  likewise, with llama-server in it: what runners stand on (default: the local cluster's image llama)
#   IMAGES_LLAMA_GPU_BASE  likewise, with llama.cpp's code for GPUs (default: the local cluster's image llama-gpu)
#   IMAGES_CUDA_BASE  likewise, with CUDA 12 and cuDNN 9; what runner-cuda stands on (default: NVIDIA's CUDA 12.8.1 with cuDNN)
#   IMAGES_PREFIX  what the references begin with (default: 10.43.0.20:5000/mandala/, the local registry)
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in ../../cluster/lib ../../cluster/settings ../../cluster/images ../../cluster/java compiled; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
ALL="operator builder activator billing bridge gateway market backup runner"
PREFIX=${IMAGES_PREFIX:-$REGISTRY/mandala/}

names=() gpu="" cuda="" suffix=.tar
for argument; do
  case $argument in
    --gpu) gpu=runner-gpu ;;
    --layouts) suffix="" ;;
    --cuda) cuda=runner-cuda ;;
    runner-gpu | runner-cuda) names+=("$argument") ;;
    *) [[ " $ALL " == *" $argument "* ]] || die "there is no image '$argument'; usage: dev/images/build.sh [--gpu] [--cuda] [--layouts] [NAME...], with names out of: $ALL runner-gpu runner-cuda"
      names+=("$argument") ;;
  esac
done
# shellcheck disable=SC2206 # one word per name
[ "${#names[@]}" -gt 0 ] || names=($ALL)
[ -z "$gpu" ] || names+=("$gpu")
[ -z "$cuda" ] || names+=("$cuda")

base_of() { # name of an image
  case $1 in
    runner) echo "${IMAGES_LLAMA_BASE:-$IMAGES/service-llama!$REGISTRY/mandala/llama:1}" ;;
    runner-gpu) echo "${IMAGES_LLAMA_GPU_BASE:-$IMAGES/service-llama-gpu!$REGISTRY/mandala/llama-gpu:1}" ;;
    runner-cuda) echo "${IMAGES_CUDA_BASE:-docker.io/nvidia/cuda:12.8.1-cudnn-runtime-ubuntu24.04}" ;;
    *) echo "${IMAGES_BASE:-$IMAGES/base-debian!$REGISTRY/mandala/debian:1}" ;;
  esac
}

make_bases() { # unless they are given or there
  local services=()
  [[ " ${names[*]} " != *" runner "* ]] || [ -n "${IMAGES_LLAMA_BASE:-}" ] || services+=(llama)
  [[ " ${names[*]} " != *" runner-gpu "* ]] || [ -n "${IMAGES_LLAMA_GPU_BASE:-}" ] || services+=(llama-gpu)
  [ -n "${IMAGES_BASE:-}" ] || "$REPOSITORY/cluster/base-images.sh" debian
  [ "${#services[@]}" = 0 ] || "$REPOSITORY/cluster/service-images.sh" "${services[@]}"
}

# A local base changes its name with its content; of another one we know the reference only.
base_identity() { case $1 in *!*) echo "$(readlink -f "${1%%!*}")!${1#*!}" ;; *) echo "$1" ;; esac; }

module_of() { case $1 in runner*) echo runner-image ;; backup) echo cli ;; *) echo "$1" ;; esac; }

hash_file_of() { if [ "$1" = backup ]; then echo "$(cli_folder)/cli.hash"; else echo "$processes/$(module_of "$1").hash"; fi; }

# What an image has beside its jars: programs, one a line, or the console's files. Each path changes with its sources.
addition_of() {
  case $1 in
    market) "$REPOSITORY/services/p2p/build.sh" ;;
    activator) "$REPOSITORY/services/egress/build.sh" ;;
    builder) "$REPOSITORY/services/network-wait/build.sh" && "$REPOSITORY/services/init/build.sh" ;;
    bridge) "$HERE/console.sh" ;;
  esac
}

# A change of one process leaves the images of the others as they are.
tag_of() { # name of an image, its addition
  { echo "$1"; cat "$(hash_file_of "$1")" "$processes/images.hash" "$JDK/release"
    base_identity "$(base_of "$1")"; echo "$PREFIX"; uname -m; printf %s "${2//"$CACHE"/}"; } | sha256sum | cut -c1-12
}

# The runner's class path with ONNX Runtime's GPU build, which is too large to download for every build.
write_cuda_classpath() {
  local version
  version=$(sed -n 's|.*<onnxruntime.version>\(.*\)</.*|\1|p' "$REPOSITORY/pom.xml")
  find_maven
  JAVA_HOME=$JDK "$MAVEN" -q -B -N -f "$REPOSITORY/pom.xml" dependency:copy \
    -Dartifact="com.microsoft.onnxruntime:onnxruntime_gpu:$version" -DoutputDirectory="$IMAGES" >&2
  sed "s|[^:]*onnxruntime-$version\.jar|$IMAGES/onnxruntime_gpu-$version.jar|" "$processes/runner-image.classpath" >"$1"
}

build() { # what the program takes for each image
  "$JDK/bin/java" -XX:+UseSerialGC -cp "$(cat "$processes/images.classpath")" network.mandala.images.Main "$IMAGES" "$@" 2>&1 | tee "$IMAGES/.last-build.log"
}

# The base's layers and the Java runtime become one file on the disk for all images.
share_blobs() { # folder of an image
  local blob other
  for blob in "$1"/blobs/sha256/*; do
    for other in "$IMAGES"/{base,service,mandala}-*/blobs/sha256/"${blob##*/}"; do
      if [ -f "$other" ] && [ ! "$other" -ef "$blob" ]; then ln -f "$other" "$blob"; break; fi
    done
  done
}

find_jdk
# Their downloads go on while Maven compiles.
for name in "${names[@]}"; do begin addition_of "$name" >/dev/null; done
begin make_bases
modules=(images)
for name in "${names[@]}"; do modules+=("$(module_of "$name")"); done
"$HERE/compile.sh" "${modules[@]}"
processes=$(processes_folder)
mkdir -p "$IMAGES"
make_bases
exec 9>"$IMAGES/.mandala.lock"
flock -n 9 || { say "waiting for another build of images"; flock 9; }
lines=() layouts=() missing=() orders=()
for name in "${names[@]}"; do
  addition=$(addition_of "$name")
  tag=$(tag_of "$name" "$addition"); layout=$IMAGES/mandala-$name-$tag
  lines+=("$name $PREFIX$name:$tag $layout$suffix"); layouts+=("$layout")
  if [ -d "$layout" ]; then touch "$layout"; continue; fi
  classpath=$processes/$(module_of "$name").classpath
  if [ "$name" = runner-cuda ]; then classpath=$IMAGES/runner-cuda.classpath; write_cuda_classpath "$classpath"; fi
  if [ "$name" = backup ]; then classpath=$IMAGES/backup.classpath; sed 's|^[^:]*/mandala-suite-[^:]*:||' "$(cli_folder)/cli.classpath" >"$classpath"; fi
  missing+=("$name"); orders+=("$name" "$classpath" "$(base_of "$name")" "$PREFIX$name:$tag" "$layout" "$addition")
done
if [ "${#missing[@]}" -gt 0 ]; then
  rm -rf "$IMAGES"/.images-* # of a build that was killed
  if [[ " ${missing[*]} " == *" runner-cuda "* ]]; then gibibytes=12; else gibibytes=2; fi
  need_free_space "$IMAGES" "$gibibytes" "for the images"
  with_progress "building the images of ${missing[*]}" build "${orders[@]}"
  grep 'class cache' "$IMAGES/.last-build.log" >&2 || true
  for layout in "${layouts[@]}"; do share_blobs "$layout"; done
  # Of earlier sources the last two are kept, to go back and forth between branches.
  for name in "${missing[@]}"; do rm -f "$IMAGES/mandala-$name"-????????????.tar; keep_newest 3 "mandala-$name"; done
fi
for layout in "${layouts[@]}"; do [ -e "$layout$suffix" ] || archive_image "$layout" "$layout$suffix"; done
printf '%s\n' "${lines[@]}"
