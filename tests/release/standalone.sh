# The earlier release's standalone programs write their files into the fixture. Sourced by write-fixture.sh, not run.
# shellcheck shell=bash
STANDALONE_PORT=19419

# The launchers end in exec, so the process that gets the signal is the program.
while_running() { # function, command of a server...
  local server result=0
  MANDALA_CACHE=$EARLIER_CACHE XDG_CONFIG_HOME=$FIXTURE/config "${@:2}" >server.log 2>&1 & server=$!
  "$1" || { result=1; tail server.log; }
  kill "$server"; wait "$server"
  return $result
}

has_peer_id() { mandala node info --node-id kept --data-dir "$FIXTURE/peers" | grep -oE '12D3Koo[A-Za-z0-9]+' >"$FIXTURE/peer.id"; }

await_peer() { eventually has_peer_id; }

run_peer() {
  while_running await_peer earlier/mandala node --node-id kept --data-dir "$FIXTURE/peers" --host 127.0.0.1 --port $STANDALONE_PORT --no-mdns &&
    record payer-key
}

await_spore() { eventually curl -sS --fail --max-time 10 "http://127.0.0.1:$STANDALONE_PORT/kept/health"; }

# The spore is a script, because a compiled one would be most of the fixture.
run_mesh() {
  local digest
  cat >kept.pl <<'PERL'
#!/usr/bin/perl
use IO::Socket::INET;
my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$ENV{PORT}", Listen => 9, ReuseAddr => 1) or die;
while (my $caller = $server->accept) {
  while (<$caller>) { last if /^\r?$/ }
  print $caller "HTTP/1.1 200 OK\r\nContent-Length: 4\r\nConnection: close\r\n\r\nkept";
}
PERL
  mandala mesh build --manifest spore.json --binary kept.pl --out mesh-out &&
    digest=$(mandala mesh publish --spore mesh-out/kept-v1.0.0.spore --repo "$FIXTURE/mesh/repo" | grep -oE '[0-9a-f]{64}' | head -1) &&
    while_running await_spore earlier/mandala mesh run --dir "$FIXTURE/mesh/run" --repo "$FIXTURE/mesh/repo" --app kept --digest "$digest" \
      --instances 1 --edge "127.0.0.1:$STANDALONE_PORT" --no-limits &&
    record mesh id --dir "$FIXTURE/mesh/run"
}

pay_for_a_call() {
  local preimage hash
  eventually curl -sS --fail --max-time 10 "http://127.0.0.1:$STANDALONE_PORT/health" &&
    preimage=$(openssl rand -hex 32) && hash=$(tr a-f A-F <<<"$preimage" | basenc --base16 --decode | sha256sum | cut -c1-64) &&
    as_user mandala receipt --request-id kept --payee node-1 --amount 1 \
      --preimage "$preimage" --payment-hash "$hash" --write "$FIXTURE/fedai/receipt.json" &&
    as_user mandala infer --router "http://127.0.0.1:$STANDALONE_PORT" --model mock-model --receipts "$FIXTURE/fedai/receipt.json" hello
}

run_fedai_node() {
  mkdir "$FIXTURE/fedai" && as_user mandala fedai setup --write "$FIXTURE/fedai/.env" &&
    echo 'payment: {acceptUnverified: true}' >"$FIXTURE/fedai/config.yaml" &&
    printf '%s\n' NODE_HOST=127.0.0.1 NODE_RELAY_BOOTSTRAP=none NODE_RELAY_AGGREGATORS=none NODE_REQUIRE_PAYMENT=true \
      "NODE_STATE_DIR=$FIXTURE/fedai/state" >>"$FIXTURE/fedai/.env" &&
    while_running pay_for_a_call env NODE_PORT=$STANDALONE_PORT MANDALA_CONFIG="$FIXTURE/fedai/config.yaml" earlier/fedai-node --env-file "$FIXTURE/fedai/.env"
}

run_standalone_programs() {
  unset MANDALA_PROJECT # A spore would be published into that project.
  is_at_least 4ab611b0 || return 0
  require "a peer and a buyer make their keys" run_peer
  is_at_least aafff766 || return 0
  require "mesh runs a spore" run_mesh
  require "fedai-node is paid for a call" run_fedai_node
}
