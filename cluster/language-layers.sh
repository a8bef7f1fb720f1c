# Makes the layers that all images of programming languages share: Debian's, and that of compilers and headers. Sourced after images.sh and
# debian.sh, not run.
# shellcheck shell=bash

# What packages compile with when they come as source, and the libraries that most of them ask for. node-gyp is written in Python; its older
# versions import distutils, which setuptools supplies.
COMPILERS=(gcc g++ make pkg-config patch git curl unzip xz-utils python3 python3-setuptools libpq-dev libmariadb-dev libsqlite3-dev libjpeg-dev
  libpng-dev libcairo2-dev zlib1g-dev libssl-dev libxml2-dev libxslt1-dev libffi-dev libyaml-dev)

# A name that changes with what the layers depend on.
shared_layers() { echo "language-layers-$({ cat "$HERE"/{language-layers,debian,images}.sh; debian_image; } | sha256sum | cut -c1-12)"; }

# What no package needs to be compiled: a third of the layer.
trim_compilers() { # upper folder
  rm -f "$1"/usr/bin/*lto-dump* "$1"/usr/lib/gcc/*/*/lib{a,t,l,hwa,ub}san*
  (cd "$1" && find usr/lib/*-linux-gnu -maxdepth 1 -name '*.a' | grep -vxFf <(sed 's#^/##' var/lib/dpkg/info/libc6-dev:*.list) | xargs rm -f)
  find "$1"/usr/lib/*-linux-gnu -maxdepth 1 -name 'lib*san.so.*' -delete
}

# Beside each blob is the line that describes it to layout_image.
make_shared_layers() { # target folder
  local work=$IMAGES/.language-layers layout lower upper
  layout=$work/layout lower=$work/debian upper=$work/upper
  make_work "$work"
  layout_on "$layout" "$IMAGES/$(debian_image)" >"$work/debian.layer"
  unpack_layer "$layout" "$(cat "$work/debian.layer")" "$lower"
  install_over "$lower" "$upper" "" "${COMPILERS[@]}"; finish_upper "$upper"; trim_compilers "$upper"
  layout_layer "$layout" "$upper" >"$layout/compilers"
  mv "$work/debian.layer" "$layout/debian"
  mv "$layout" "$1"
}
