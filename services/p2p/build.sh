#!/usr/bin/env bash
# Prints the path of the static program p2p, which it compiles once for each state of its sources.
# Usage: services/p2p/build.sh [ARCH [OS]]      (amd64 or arm64, default: this machine's; linux or darwin, default: linux)
set -euo pipefail
SOURCE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
HERE=$(cd "$SOURCE/../../cluster" && pwd)
for part in lib conda go; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done

case ${1:-$(uname -m)} in
  amd64 | x86_64) arch=amd64 ;;
  arm64 | aarch64) arch=arm64 ;;
  *) die "p2p is built for amd64 and arm64, not for ${1:-$(uname -m)}" ;;
esac
case ${2:-linux} in
  linux) os=linux platform=$arch ;;
  darwin) os=darwin platform=darwin-$arch ;;
  *) die "p2p is built for linux and darwin, not for $2" ;;
esac

version() {
  (cd "$SOURCE" && find . -maxdepth 1 \( -name '*.go' ! -name '*_test.go' -o -name 'go.*' -o -name build.sh \) -print0 | LC_ALL=C sort -z | xargs -0 cat) |
    sha256sum | cut -c1-12
}

compile() {
  need_free_space "$CACHE" 2 "to compile p2p"
  PATH=$(find_go):$PATH
  # With Go's own caches, not those of the local cluster, which removes them whenever it is complete.
  (cd "$SOURCE" && GOOS=$os GOARCH=$arch CGO_ENABLED=0 GOTOOLCHAIN=local GOGC=400 \
    go build -buildvcs=false -trimpath -ldflags '-s -w' -o "$target.new/p2p" .)
  mv "$target.new" "$target"
  find "$CACHE/packages" -maxdepth 1 -name "p2p-$platform-*" -mtime +30 -exec rm -rf {} +
}

target=$CACHE/packages/p2p-$platform-$(version)
if [ ! -d "$target" ]; then
  mkdir -p "$CACHE/packages"
  exec 9>"$CACHE/packages/.p2p.lock"; flock 9 # two checkouts share this cache
  [ -d "$target" ] || with_progress "compiling p2p" compile
fi
touch -c "$target" 2>/dev/null || true # what is in use is not removed as old
echo "$target/p2p"
