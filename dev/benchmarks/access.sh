#!/usr/bin/env bash
# Measures one agent as public, for members, and paid from another project's balance, in turns and through the ingress controller:
# requests a second over CONNECTIONS (16), and the p50 over one connection. ROUNDS (3) of SECONDS_EACH (5) follow WARM_UP_ROUNDS (2).
# Needs the cluster of ./mandala up, go and jq; takes about six minutes. Fails only if a request gets another status than 200.
# The proxy is one more hop on the same cores. Runs differ widely, and calls are slower until the JIT compiler has warmed up.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest ROUNDS=1 SECONDS_EACH=1 CONNECTIONS=2 WARM_UP_ROUNDS=0
MANDALA=${MANDALA:-$CHECKOUT/mandala} # or the command of a package
eval "$("$CHECKOUT/mandala" env)"
seller=benchmark-seller-$$ buyer=benchmark-buyer-$$
work=$(mktemp -d)
clean_up() {
  local project
  for project in "$seller" "$buyer"; do "$MANDALA" project delete "$project" >/dev/null 2>&1 || true; done
  rm -rf "$work"
}
trap clean_up EXIT

quietly() { "$@" 2>"$work/log" || { cat "$work/log" >&2; exit 1; }; }

until_status() { # status, credential or nothing. Ten times in a row, because replicas and routes change one by one.
  local seen=0 end=$((SECONDS + 120)) status
  while [ "$seen" -lt 10 ]; do
    status=$(curl -s -o "$work/body" -w '%{http_code}' --max-time 5 -H "Authorization:${2:+ Bearer $2}" "$url" || true)
    if [ "$status" = "$1" ]; then seen=$((seen + 1)); else seen=0; fi
    [ "$SECONDS" -lt "$end" ] || { echo "$url answers $status, not $1: $(cat "$work/body")" >&2; exit 1; }
    sleep 0.2
  done
}

load() { # file for the result, connections, seconds, credential or nothing
  local request="GET / HTTP/1.1"$'\r\n'"Host: $authority"$'\r\n'"${4:+Authorization: Bearer $4$'\r\n'}"$'\r\n' connection
  rm -rf "$work/requests"; mkdir "$work/requests"
  for connection in $(seq "$2"); do
    printf '\0\0%b%b%s' "\\0$(printf %o $((${#request} / 256)))" "\\0$(printf %o $((${#request} % 256)))" "$request" >"$work/requests/$connection.requests"
  done
  "$work/load" -address "127.0.0.1:${authority##*:}" -requests "$work/requests" -repeat -warmup 1s -measure "$3s" | tee -a "$work/$1" >"$work/last"
  jq -e '.othersThan200 == {}' "$work/last" >/dev/null || { echo "$1 got other answers than 200: $(cat "$work/last")" >&2; exit 1; }
}

turn() { # name, seconds, status without a credential, credential or nothing, options of agent access...
  quietly "$MANDALA" agent access app --project "$seller" "${@:5}" >/dev/null
  until_status "$3" ""
  until_status 200 "$4"
  if [ "$1" = public ]; then # the activator passes its requests on until the route has changed
    quietly kubectl wait --for=delete service/app-door -n "mandala-project-$seller" --timeout=60s >/dev/null
    until_status 200 ""
  fi
  load "$1.many" "${CONNECTIONS:-16}" "$2" "$4"
  load "$1.one" 1 "${SECONDS_EACH:-5}" "$4"
}

round() { # seconds with many connections
  turn public "${SECONDS_EACH:-5}" 200 "" --access public --no-price
  turn members "$1" 401 "$token" --access members --no-price
  turn paid "$1" 402 "$key" --access public --price 1
}

median() { jq -s "map(.$2) | sort | .[(length - 1) / 2 | floor]" "$work/$1"; } # file, member

print_load
(cd "$CHECKOUT/dev/benchmarks/bridge-load" && go build -o "$work/load" .)
cp -r "$CHECKOUT/dev/benchmarks/apps/plain-node" "$work/app"
quietly "$MANDALA" project create "$seller" >/dev/null
quietly "$MANDALA" project create "$buyer" >/dev/null
quietly "$MANDALA" agent push "$work/app" --name app --project "$seller" >/dev/null
# One pod in every turn.
quietly kubectl patch agents.mandala.network app -n "mandala-project-$seller" --type=merge -p '{"spec": {"scaling": {"min": 1, "max": 1}}}' >/dev/null
url=$(kubectl get agents.mandala.network app -n "mandala-project-$seller" -o 'jsonpath={.status.url}')
authority=${url#http://} authority=${authority%/}
token=$(quietly "$MANDALA" token create --project "$seller" --role caller)
key=$(quietly "$MANDALA" key create --project "$buyer" --max-price 1)

for _ in $(seq "${WARM_UP_ROUNDS:-2}"); do round 20; done
rm -f "$work"/*.{many,one}
for _ in $(seq "${ROUNDS:-3}"); do round "${SECONDS_EACH:-5}"; done

printf '%-10s %12s %14s %14s\n' medians requests/s "p50 of one, ms" "p99 of one, ms"
for name in public members paid; do
  printf '%-10s %12.0f %14.2f %14.2f\n' "$name" "$(median "$name.many" perSecond)" "$(median "$name.one" p50Millis)" "$(median "$name.one" p99Millis)"
done
for target in members:70 paid:45; do
  awk -v name="${target%:*}" -v target="${target#*:}" -v rate="$(median "${target%:*}.many" perSecond)" -v public="$(median public.many perSecond)" \
    'BEGIN {printf "%s keeps %.0f%% of the requests a second (target: %d%%)\n", name, 100 * rate / public, target}'
done
awk -v paid="$(median paid.one p50Millis)" -v public="$(median public.one p50Millis)" \
  'BEGIN {printf "a paid call adds %.2f ms at p50 (target: 2 ms)\n", paid - public}'
print_load
