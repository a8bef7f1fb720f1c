#!/bin/sh
# Runs the fed-ai node of an unpacked package. It may be called through a symbolic link.
set -eu
home=$(dirname "$(readlink -f "$0")") program=fedai-node
# shellcheck source=dev/package/java.sh
. "$home/share/java.sh"
main=network.mandala.gateway.standalone.Main

# Starts and stops a node that nobody may call.
train() { # work folder, flags...
  work=$1; shift
  env -i PATH="$PATH" NODE_HOST=127.0.0.1 NODE_PORT=0 NODE_STATE_DIR="$work/state" NODE_PRIVATE_KEY_PEM="$(printf '%064d' 1)" \
    ROUTER_ENDPOINT=none NODE_RELAY_BOOTSTRAP=none NODE_RELAY_AGGREGATORS=none \
    nice -n 19 "$java" "@$home/gateway/fedai-node.options" "$@" -cp "$home/gateway/*" $main >"$work/log" 2>&1 &
  seconds=0
  while [ $((seconds += 1)) -le 600 ] && kill -0 $! && ! grep -q 'Listening on port' "$work/log"; do sleep 1; done
  kill $!
  wait $! || grep -q 'AOTCache creation is complete' "$work/log"
}

find_cache "$home/gateway" train
# shellcheck disable=SC2086 # one word per flag
exec "$java" "@$home/gateway/fedai-node.options" ${cache:+$CACHE_FLAGS} ${cache:+"-XX:AOTCache=$cache"} \
  -Dmandala.home="$home" -cp "$home/gateway/*" $main "$@"
