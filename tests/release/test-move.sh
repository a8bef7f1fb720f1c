#!/usr/bin/env bash
# Moves an application from the local cluster to a server in a container, under a client that writes. Each has its own Kubernetes, ledger and registry.
# Then the server is killed, and the local cluster takes over another application: see standby.sh.
# Needs root, the cluster of ./mandala up, and what test-server.sh needs.
# Usage: tests/release/test-move.sh          prints one line per check; exit code 0 when all hold.
# shellcheck disable=SC2154 # test-server.sh sets them
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/test-server.sh"
# shellcheck source=/dev/null
. "$CHECKOUT/tests/release/standby.sh"
ORIGIN=http://localhost:7777
TO=https://bridge.$DOMAIN

# The tenant's command line, with the key that it has at both providers.
at_origin() { XDG_CONFIG_HOME=$work/tenant "$work/package/mandala" "$@" --remote $ORIGIN; }

# The server's internet reaches nothing else, so it gets these two ports of the local cluster.
connect_origin() {
  local port
  for port in 7777 8080; do
    socat "UNIX-LISTEN:$work/$port.sock,fork" "TCP:127.0.0.1:$port" </dev/null >/dev/null 2>&1 &
    echo $! >>"$work/internet.pids"
    nsenter --net="$work/net/internet" socat "TCP-LISTEN:$port,bind=127.0.0.1,fork,reuseaddr" "UNIX-CONNECT:$work/$port.sock" </dev/null >/dev/null 2>&1 &
    echo $! >>"$work/internet.pids"
  done
  echo "127.0.0.1 localhost" >>"$work/tenant/hosts"
}

install_server() {
  postpone_garbage_collection && turn_off_user_namespaces && keep_less_free && allow_the_bucket && copy_downloads &&
    on_machine "${UP[@]}" && eventually is_healthy
}

# A POST appends its path to a log, and leaves a file of that name in place of the one before. A GET prints the log or a large file.
push_to_origin() {
  local folder=$work/tenant/hello
  mkdir -p "$folder" && echo '{"name": "hello", "main": "index.js"}' >"$folder/package.json" &&
    echo '{"schema": "mandala-agent", "name": "hello", "agent": {}, "storage": {"enabled": true, "size": "1Gi"}}' >"$folder/agent-manifest.json" &&
    cat >"$folder/index.js" <<'K' &&
const fs = require("fs");
fs.mkdirSync("/data/last", {recursive: true});
fs.appendFileSync("/data/log", "");
if (!fs.existsSync("/data/large")) fs.writeFileSync("/data/large", require("crypto").randomBytes(30 << 20));
require("http").createServer((request, response) => {
  if (request.method === "POST") {
    fs.appendFileSync("/data/log", request.url.slice(1) + "\n");
    fs.readdirSync("/data/last").forEach((name) => fs.rmSync("/data/last/" + name));
    fs.writeFileSync("/data/last" + request.url, "");
  }
  response.end(["/log", "/large"].includes(request.url) ? fs.readFileSync("/data" + request.url) : "ok");
}).listen(process.env.PORT);
K
    at_origin login && at_origin project create shop && at_origin agent push "$folder" --project shop &&
    at_origin agent status hello --project shop -o json | jq -er .status.url >"$work/origin-url"
}

# It writes to both sides in turn, and notes each write that was acknowledged.
write_until_told() {
  local number=0
  until [ -e "$work/enough" ] || [ ! -d "$work" ]; do
    number=$((number + 1))
    if [ "$(on_internet curl -s --max-time 10 --noproxy '*' -X POST "$(cat "$work/origin-url")origin-$number")" = ok ]; then echo "origin-$number"; fi
    if [ "$(visit -X POST "https://$(agent)/destination-$number")" = ok ]; then echo "destination-$number"; fi
    sleep 0.1
  done
}

start_writing() {
  write_until_told </dev/null >"$work/acknowledged" 2>/dev/null &
  writer=$!
  within 60 grep -q origin "$work/acknowledged"
}

stop_writing() { eventually grep -q destination "$work/acknowledged" && touch "$work/enough" && wait "$writer"; }

move() { tenant_at $ORIGIN agent move hello --project shop --to "$TO" "$@"; }

has_every_write() {
  visit --fail "https://$(agent)/log" >"$work/log" && ! grep -vxFf "$work/log" "$work/acknowledged" && [ -s "$work/log" ]
}

never_wrote_to_both() { [ "$(cut -d- -f1 "$work/acknowledged" | uniq | paste -sd' ')" = "origin destination" ]; }

note_large_file() { on_internet curl -sS --fail --max-time 60 --noproxy '*' "$(cat "$work/origin-url")large" >"$work/large"; }

has_the_same_large_file() { visit --fail "https://$(agent)/large" | cmp "$work/large" -; }

runs_at_origin_again() {
  tenant agent delete hello --project shop --yes && move --undo &&
    eventually on_internet curl -sS --fail --max-time 10 --noproxy '*' "$(cat "$work/origin-url")log"
}

# The suite counts a project that is left.
delete_origin_project() { at_origin project delete shop --yes; }

[ "$(id -u)" = 0 ] || die "this test needs root: run it with sudo"
ls "$CHECKOUT"/target/dist/mandala-[0-9]*-linux-x64.tar >/dev/null 2>&1 || die "there is no package: run ./mandala package"
"$HERE/programs.sh" pebble
work=$(mktemp -d "$CHECKOUT/target/move-XXXXXX"); trap '{ delete_origin_project || true; remove_second_authority || true; } >/dev/null 2>&1; remove_machine' EXIT
require "a bare machine is made" make_machine
require "it gets the package, DNS and an ACME server" prepare
require "it boots" boot
require "it becomes the second provider" install_server
require "the tenant reaches both" connect_origin
require "the tenant creates a project at the second" create_project
require "an application with a volume runs at the first" push_to_origin
check "a move without funds is refused" refuses "satoshis" move
require "the second provider gives credit" deposit
require "the application has a large file" eventually note_large_file
require "a client writes" start_writing
require "the application moves" move
require "the client writes at the second provider" stop_writing
check "no acknowledged write is lost" has_every_write
check "the first provider took no write after the second" never_wrote_to_both
check "the large file is the same" has_the_same_large_file
check "the original cannot be resumed" refuses "for its move to" at_origin agent resume hello --project shop
check "nor be pushed to" refuses "for its move to" at_origin agent push "$work/tenant/hello" --project shop
check "an undo is refused while the copy runs" refuses "newer data" move --undo
check "once the copy is deleted, an undo starts the original" runs_at_origin_again
check_standby
check "the project at the local cluster is deleted" delete_origin_project
end_checks
