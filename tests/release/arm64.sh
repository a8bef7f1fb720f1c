#!/usr/bin/env bash
# Runs a command on x86_64 so that it can start arm64 programs, and uname names that processor. QEMU emulates them, and only for this command:
# since Linux 6.7, a user namespace has its own list of binary formats.
# Usage: tests/release/arm64.sh COMMAND...      It gets ARM64_JDK, the folder of Debian's JDK 25 for arm64.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib debian; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
PACKAGES=openjdk-25-jdk-headless,coreutils
folder=$CACHE/arm64/debian-$(sha256sum <<<"$PACKAGES" | cut -c1-12)

extract() { # architecture, packages, folder
  local mirror; mirror=$(debian_mirror)
  PATH=/usr/sbin:/usr/bin:/sbin:/bin mmdebstrap --variant=extract --architectures="$1" --include="$2" \
    --aptopt='Acquire::Languages "none"' --aptopt='Acquire::Check-Valid-Until "false"' trixie "$3" ${mirror:+"$mirror"}
}

install_debian() {
  local new=$folder.new link
  "$HERE/packages.sh"
  rm -rf --one-file-system "$CACHE"/arm64/debian-*
  mkdir -p "$new/bin"
  extract amd64 qemu-user "$new/qemu"
  mv "$new/qemu/usr/bin/qemu-aarch64" "$new"; rm -rf --one-file-system "$new/qemu"
  extract arm64 "$PACKAGES" "$new/root"
  # The JDK links to its settings in /etc, and the kernel would look for them on this machine.
  find "$new/root" -type l -lname '/*' | while read -r link; do ln -sfn "$folder/root$(readlink "$link")" "$link"; done
  ln -sfn usr/lib "$new/root/lib"
  cp "$new/root/usr/bin/uname" "$new/bin"
  mv "$new" "$folder"
}

mkdir -p "$CACHE/arm64"
exec 9>"$CACHE/arm64/lock"; flock 9
[ -d "$folder" ] || with_progress "getting QEMU and Java for arm64, once" install_debian
exec 9>&-

# An ELF file names its processor at offset 18, and arm64 is 0xb7.
# shellcheck disable=SC2016
QEMU_LD_PREFIX=$folder/root ARM64_JDK=$folder/root/usr/lib/jvm/java-25-openjdk-arm64 exec unshare --user --map-root-user --mount bash -ec '
  mount -t binfmt_misc none /proc/sys/fs/binfmt_misc || { echo "emulating arm64 needs Linux 6.7 or later, with binfmt_misc" >&2; exit 1; }
  echo ":arm64:M:18:\xb7\x00::$1/qemu-aarch64:" >/proc/sys/fs/binfmt_misc/register
  PATH=$1/bin:$PATH exec "${@:2}"' arm64 "$folder" "$@"
