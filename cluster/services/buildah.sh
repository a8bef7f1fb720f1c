# Builds Dockerfiles, as root of a user namespace: uid 0 inside is nobody outside. It is Debian's: conda-forge's lacks a library that it needs.
# shellcheck shell=bash disable=SC2034
TITLE=buildah IMAGE=mandala/buildah:1 PACKAGES=(buildah)
CONFIG='"Cmd":["buildah","--version"]'
PUBLIC_USER=root USERS=(build:1000:/home/build) VOLUMES=(/var/lib/containers /home/build/.local/share/containers)
ENVIRONMENT=(BUILDAH_ISOLATION=chroot) LACKS=(usr/bin/{perl,apt,apt-get,dpkg,awk,mawk})
finish() { # root
  rm -rf "$1"/usr/{libexec/buildah,lib/cni} # its tests' programs and networks of its own, 150 MB that no build needs
  ln -s bash "$1/usr/bin/sh"
  mkdir -p "$1/etc/containers" "$1/var/lib/containers" "$1/home/build/.local/share/containers"
  chown -R 1000:1000 "$1/home/build"
  printf '{"default":[{"type":"insecureAcceptAnything"}]}' >"$1/etc/containers/policy.json"
}
