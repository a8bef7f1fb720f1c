# The paths and variables of Docker Hub's official images, as one layer over ours. Sourced after public-names.sh, not run.
# Each function gets the folder of the new layer and the file of the language's layer. It may use the folder WORK, and add to ENVIRONMENT and SETTINGS.
# shellcheck shell=bash
YARN="yarn@1.22.22 sha512-prL3kGtyG7o9Z9Sv8IPfBNrWTDmXB4Qbes8A9rEzt6wkJV8mUvoirjU0Mp3GGAU06Y0XQyA3/2/RQFVuK7MTfg=="
COREPACK="corepack@0.34.7 sha512-d5OLuTNh4zeJK8+u+G10KScqrnHKNNm6NvR4XO28FZyBFMGE60SNCrBetJLyKR9H1xGCG6U2LyswsyPNdO6kxw=="

paths_of_node() {
  local bin=$1/usr/local/bin modules=$1/usr/local/lib/node_modules
  mkdir -p "$modules" "$1$HOME_INSIDE/lib/node_modules/npm"
  ln -s "$HOME_INSIDE/lib/node_modules/npm" "$modules/npm"
  echo prefix=/usr/local >"$1$HOME_INSIDE/lib/node_modules/npm/npmrc"
  if [ "$VERSION" -lt 25 ]; then
    unpack_npm_package "$COREPACK" "$modules/corepack"; chmod 755 "$modules"/corepack/dist/*.js
    ln -s ../lib/node_modules/corepack/dist/corepack.js "$bin/corepack"
  fi
  if [ "$VERSION" -lt 26 ]; then
    unpack_npm_package "$YARN" "$1/opt/yarn"; chmod 755 "$1"/opt/yarn/bin/*
    ln -s /opt/yarn/bin/yarn{,pkg} "$bin/"
  fi
  cat >"$bin/docker-entrypoint.sh" <<'S'
#!/bin/sh
# A first word that is no program is an argument of Node.js.
if program=$(command -v -- "$1") && { [ ! -f "$program" ] || [ -x "$program" ]; }; then exec "$@"; fi
exec node "$@"
S
  chmod 755 "$bin/docker-entrypoint.sh"
  ENVIRONMENT+=("NODE_VERSION=$(full_version)" "npm_config_nodedir=$HOME_INSIDE") # so that node-gyp downloads no headers
  SETTINGS+=('"Entrypoint":["docker-entrypoint.sh"]')
}

# Python takes its prefix from where its program is. Its libraries stay in /opt, where they cannot hide Debian's.
paths_of_python() {
  local ours=$WORK/python$HOME_INSIDE prefix=$1/usr/local library=lib/python$VERSION file
  mkdir -p "$WORK/python" "$prefix/$library" "$prefix/include"
  tar --extract --file "$2" --directory "$WORK/python"
  cp "$ours/bin/python$VERSION" "$prefix/bin/"
  for file in python python3; do ln -s "python$VERSION" "$prefix/bin/$file"; done
  for file in pip pip3; do sed "s#$HOME_INSIDE/#/usr/local/#" "$ours/bin/pip3" | install /dev/stdin "$prefix/bin/$file"; done
  cp -a "$ours/$library/site-packages" "$prefix/$library/"
  for file in "$ours/$library"/* "$ours/include/python$VERSION"; do
    file=${file#"$ours/"}
    [ -e "$prefix/$file" ] || ln -s "$HOME_INSIDE/$file" "$prefix/$file"
  done
  ENVIRONMENT+=("PYTHON_VERSION=$(full_version)")
}

paths_of_ruby() {
  install -d -m 1777 "$1/usr/local/bundle"
  FIRST_ON_PATH=/usr/local/bundle/bin:
}

paths_of_go() {
  install -d -m 1777 "$1"/go{,/bin,/src}
  ln -s "$HOME_INSIDE/go" "$1/usr/local/go"
  FIRST_ON_PATH=/go/bin:/usr/local/go/bin:
  SETTINGS+=('"WorkingDir":"/go"')
}

paths_of_rust() {
  install -d -m 777 "$1"/usr/local/cargo{,/bin}
  FIRST_ON_PATH=/usr/local/cargo/bin:
}

paths_of_java() {
  mkdir -p "$1$HOME_INSIDE"
  ln -s lib/jvm "$1$HOME_INSIDE/openjdk"
  FIRST_ON_PATH=/opt/java/openjdk/bin:
  ENVIRONMENT=(JAVA_HOME=/opt/java/openjdk LANG=C.UTF-8)
}

full_version() { lock_lines "$NAME" | awk -v package="${SPECS[0]}" '$1 == package {print $2}'; }
