# The tenant has a token, a passkey, an agent for members and an agent with a price. Sourced after upgrade.sh, not run.
# shellcheck shell=bash
MEMBERS_URL=http://club.kept.localhost:$HTTP_PORT/
PRICED_URL=http://words.kept.localhost:$HTTP_PORT/
PRICE=10 EARNED=9 # The provider keeps a tenth.
paid_calls=0

# Leaves the body in reply.json.
responds() { # status, options of curl...
  local status; status=$(curl -sS --max-time 30 -o reply.json -w '%{http_code}' "${@:2}") || return 1
  echo "$status $(cat reply.json)"; [ "$status" = "$1" ]
}

# Some versions of jq -e pass an empty file.
holds() { jq -en "input | ($1)" "$2"; } # filter, file

bearer() { echo "Authorization: Bearer $(cat "$1")"; } # file

create_restricted_agents() { # folder with the examples
  mandala agent push "$1/paid-api" --project kept --name club --access members &&
    mandala agent push "$1/paid-api" --project kept --name words --price $PRICE &&
    mandala token create --project kept --role deployer --name ci >member.token &&
    mandala project create buyer && mandala token create --project buyer --role caller >stranger.token &&
    mandala key create --project buyer --max-price $PRICE --agent kept/words >buyer.key
}

token_reads_the_project() {
  MANDALA_TOKEN=$(cat member.token) XDG_CONFIG_HOME=$WORK/ci mandala agent list --remote "http://localhost:$BRIDGE_PORT" -o json | grep '"club"'
}

admits_only_members() {
  eventually responds 200 -H "$(bearer member.token)" --data "one two" "$MEMBERS_URL" && holds '.caller | startswith("token:")' reply.json &&
    responds 401 --data "one two" "$MEMBERS_URL" && responds 403 -H "$(bearer stranger.token)" --data "one two" "$MEMBERS_URL"
}

lists_every_paid_call() { # project, side
  mandala call list --project "$1" --side "$2" -o json >calls.json && cat calls.json &&
    holds "length == $paid_calls and all(.priceSatoshis == $PRICE and .earnedSatoshis == $EARNED)" calls.json
}

# A member calls for free, so that call can be repeated until the agent is there.
charges_a_call() {
  eventually responds 200 -H "$(bearer member.token)" --data "one two" "$PRICED_URL" &&
    responds 402 --data "one two" "$PRICED_URL" && holds ".priceSatoshis == $PRICE" reply.json &&
    responds 200 -H "$(bearer buyer.key)" --data "one two" "$PRICED_URL" || return 1
  paid_calls=$((paid_calls + 1))
  holds ".words == 2 and .paidSatoshis == $PRICE" reply.json &&
    eventually lists_every_paid_call buyer paid && lists_every_paid_call kept earned
}

# The proxy holds the price of calls that come at once in one reservation.
charges_reserved_calls() {
  curl -sS --fail --fail-early --max-time 60 --parallel --parallel-immediate -H "$(bearer buyer.key)" --data "one two" "$PRICED_URL?call=[1-32]" || return 1
  paid_calls=$((paid_calls + 32))
  eventually lists_every_paid_call buyer paid
}

passkey() { node "$CHECKOUT/tests/release/passkey.mjs" "$1" passkey.json "${@:2}"; }

create_passkey() {
  XDG_CONFIG_HOME=$WORK/owner mandala console --print -o json >link.json && passkey add "$(jq -r .url link.json)" &&
    mandala project admin add kept "$(jq -r .identityKey link.json)" --role owner
}

passkey_signs_in() {
  passkey sign-in >session.json && [ "$(jq -r .identityKey session.json)" = "$(jq -r .identityKey link.json)" ] &&
    responds 200 -H "Authorization: Bearer $(jq -r .token session.json)" "http://console.localhost:$HTTP_PORT/v2/projects/kept/admins" &&
    holds '[.. | .role? // empty] == ["owner"]' reply.json
}
