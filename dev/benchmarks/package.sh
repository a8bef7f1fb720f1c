# The command line of a package, for benchmarks. Sourced, not run; $work is a folder of the benchmark's own.
# shellcheck shell=bash disable=SC2154
unpack() { # checkout; archive, by default the one for Linux in target/dist, which is made if there is none
  if [ "$#" = 1 ]; then
    compgen -G "$1/target/dist/mandala-cli-*-linux-x64.tar.gz" >/dev/null || "$1/mandala" package --cli-only >&2
    set -- "$1" "$1"/target/dist/mandala-cli-*-linux-x64.tar.gz
  fi
  [ -f "$2" ] || { echo "there is no archive $2: make one with ./mandala package --cli-only" >&2; exit 1; }
  mkdir "$work/package"
  tar --extract --file "$2" --directory "$work/package" --strip-components 1
}

package() { CI='' MANDALA_CACHE=$work/cache "$work/package/mandala" "$@"; }

# The first command makes it in the background.
await_class_cache() {
  for _ in $(seq 300); do
    ! compgen -G "$work/cache/classes/*.aot" >/dev/null || break
    sleep 1
  done
  [ -n "$(find "$work/cache/classes" -maxdepth 1 -name '*.aot' -size +0)" ] || echo "the package made no class cache" >&2
}
