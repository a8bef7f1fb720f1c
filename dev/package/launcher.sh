#!/bin/sh
# Runs the command line of an unpacked package. It may be called through a symbolic link.
# shellcheck disable=SC2086 # one word per flag
set -eu
home=$(dirname "$(readlink -f "$0")") program=mandala
# shellcheck source=dev/package/java.sh
. "$home/share/java.sh"
flags="-XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
# Java takes the first resolver of names that it finds. dnsjava has one too, and a wildcard lists the jars in the file system's order.
for own in "$home"/lib/mandala-cli*.jar; do class_path="$own:$home/lib/*"; done

train() { # work folder, flags...
  work=$1; shift
  env -i PATH="$PATH" LC_ALL=C.UTF-8 HOME="$work" XDG_CONFIG_HOME="$work" \
    nice -n 19 "$java" -XX:TieredStopAtLevel=1 $flags "$@" -cp "$class_path" network.mandala.cli.training.Training "$work"
}

# Packaging runs the first two, and a server has better uses for its memory while it starts.
case ${1:-} in version | completion | server) find_cache "$home/lib" "" ;; *) find_cache "$home/lib" train ;; esac
# Java would size the space for new objects by the machine's memory, and a server fills all of it.
[ "${1:-} ${2:-}" != "mesh run" ] || flags="$flags -Xmn16m"
# Short commands start faster without the optimizing compiler, but only its code uses the processor's AES and SHA instructions.
case "${1:-} ${2:-}" in
  "demo "* | "model push" | "runner create" | "image push" | "agent push" | "agent exec" | "agent cp" | "agent move" | "agent "??port | "database "??port | "backup "* | "install "* | "spore build" | "spore publish" | "mesh build" | "mesh publish" | "node "*)
    compiler=@$home/share/optimizing.options ;;
  *) compiler=-XX:TieredStopAtLevel=1 ;;
esac
# Reflection otherwise generates classes at each first call, which pays only in a server.
case ${1:-} in mesh | node) ;; *) flags="$flags -Djdk.reflect.useNativeAccessorOnly=true" ;; esac
# Where the runtime has no libsecp256k1, each start unpacks it from its jar.
exec "$java" $flags "$compiler" ${cache:+$CACHE_FLAGS} ${cache:+"-XX:AOTCache=$cache"} -Dfr.acinq.secp256k1.lib.path="$home/runtime/lib" \
  -Dmandala.home="$home" -cp "$class_path" network.mandala.cli.Main "$@"
