# Builds Dockerfiles, as root of a user namespace: uid 0 inside is nobody outside. It is Debian's: conda-forge's lacks a library that it needs.
# shellcheck shell=bash disable=SC2034
TITLE=buildah IMAGE=mandala/buildah:1 PACKAGES=(buildah)
CONFIG='"Cmd":["buildah","--version"]' RUNS_AS=0:0
finish() { # root
  rm -rf "$1"/usr/{libexec/buildah,lib/cni} # its tests' programs and networks of its own, 150 MB that no build needs
  mkdir -p "$1/etc/containers"
  printf '{"default":[{"type":"insecureAcceptAnything"}]}' >"$1/etc/containers/policy.json"
}
