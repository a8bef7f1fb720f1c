# The server is a tenant's first provider and is killed, and the local cluster has the standby. Sourced by test-move.sh, not run.
# Each provider has a certificate authority and a name server of its own, and both name servers say the same about the domain.
# shellcheck shell=bash disable=SC2154,SC2016 # test-move.sh sets them, and the inner shell expands its arguments
# shellcheck source=/dev/null
. "$CHECKOUT/tests/release/bucket.sh"
SHARED=till.standby.test
LOCAL_HOST=10.40.0.1 # where the pods of the local cluster reach this machine
LOCAL_NAMES=http://10.43.0.30:8055

first() { tenant "$@" --project shop; }

second() { tenant_at "$ORIGIN" "$@" --project shop; }

local_kubectl() { "$BIN/kubectl" --kubeconfig "$STATE/pki/admin.kubeconfig" "$@"; }

in_background() { "$@" </dev/null >>"$work/standby.log" 2>&1 & echo $! >>"$work/internet.pids"; }

# Call it before the server is installed.
allow_the_bucket() { echo "bridge: {exports: {allowAddresses: [$INTERNET_IP/32]}}" >>"$work/root/etc/mandala/values.yaml"; }

start_tenants_bucket() {
  local url=http://$INTERNET_IP:$S3_PORT/exports
  "$HERE/programs.sh" seaweedfs && bucket_settings "$url" >"$work/bucket.env" &&
    in_background serve_s3 "$work" "$work/net/internet" "$INTERNET_IP" && within 120 put_bucket "$url" on_internet
}

remove_second_authority() { local_kubectl delete namespace mandala-acme --ignore-not-found --timeout 3m; }

start_second_authority() {
  remove_second_authority && local_kubectl apply -f "$CHECKOUT/tests/src/test/resources/e2e/internet.yaml" &&
    local_kubectl -n mandala-acme create secret tls acme-server --cert "$STATE/pki/acme-server.crt" --key "$STATE/pki/acme-server.key" &&
    local_kubectl -n mandala-acme rollout status deployment/internet --timeout 5m &&
    within 60 local_kubectl get --raw /api/v1/namespaces/mandala-acme/services/https:pebble:15000/proxy/roots/0 &&
    local_kubectl get --raw /api/v1/namespaces/mandala-acme/services/https:pebble:15000/proxy/roots/0 | cat "$work/roots.pem" - >"$work/both-roots.pem"
}

# The second authority reaches only the first provider, and a visitor finds the second one at the internet's own address.
connect_providers() {
  in_background socat "TCP-LISTEN:8080,bind=$LOCAL_HOST,fork,reuseaddr" "UNIX-CONNECT:$work/first.sock"
  in_background nsenter --net="$work/net/internet" socat "UNIX-LISTEN:$work/first.sock,fork" "TCP:$MACHINE_IP:80"
  in_background nsenter --net="$work/net/internet" socat "TCP-LISTEN:443,bind=$INTERNET_IP,fork,reuseaddr" "UNIX-CONNECT:$work/second.sock"
  in_background socat "UNIX-LISTEN:$work/second.sock,fork" TCP:127.0.0.1:8443
  echo "nameserver $INTERNET_IP" >"$work/resolv.conf"
  within 60 tell_second_names add-a "{\"host\": \"$SHARED.\", \"addresses\": [\"$LOCAL_HOST\"]}"
}

tell_second_names() { curl -sS --fail --max-time 10 --noproxy '*' --data "$2" "$LOCAL_NAMES/$1"; }

point_domain_at() { # serial, address
  write_zone "$1" "${SHARED%.test} A $2" "mandala_project.${SHARED%.test} TXT mandala-project-verification=$(project):agent"
}

# A visitor who asks the DNS, and trusts both authorities.
shop() { # path, options of curl...
  on_internet unshare --mount sh -c 'mount --bind "$0" /etc/resolv.conf && exec "$@"' "$work/resolv.conf" \
    curl -sS --fail --max-time 10 --noproxy '*' --cacert "$work/both-roots.pem" "${@:2}" "https://$SHARED/$1"
}

shop_has() { [ "$(shop log | paste -sd' ')" = "$1" ]; }

domain_at() { "$1" domains list -o json | jq -er --arg host $SHARED ".[] | select(.host == \$host) | $2"; }

# It is the program of the move, with a small file.
serve_at_first() {
  cp -R "$work/tenant/hello" "$work/tenant/till" && sed -i 's/"hello"/"till"/' "$work/tenant/till"/*.json && sed -i 's/30 << 20/1/' "$work/tenant/till/index.js" &&
    point_domain_at 10 "$MACHINE_IP" && first agent push "$work/tenant/till" && first domains add $SHARED --agent till && eventually shop old -X POST
}

schedule_exports() { first agent schedule-export till --s3 "$work/bucket.env" --every 1h; }

create_standby() { second agent import till --s3 "$work/bucket.env" && second agent suspend till; }

# The proof comes last, so that the second provider's first order succeeds.
share_domain() {
  within 60 domain_at second .sharing.account &&
    first domains share $SHARED --with "$(domain_at second .sharing.account)" && second domains share $SHARED --with "$(domain_at first .sharing.account)" &&
    tell_second_names set-txt "{\"host\": \"mandala_project.$SHARED.\", \"value\": \"$(domain_at second .record.value)\"}"
}

note_certificate() { eventually domain_at second .certificate.expiresAt && domain_at second .certificate.expiresAt >"$work/expires"; }

shows_the_export() { first agent status till -o json | jq -e '.status.backups[] | select(.name == "export") | .newestAt'; }

write_around_an_export() { shop exported -X POST && schedule_exports && shop lost -X POST && shop_has "old exported lost"; }

kill_first() { container delete --force "$MACHINE" && ! shop log; }

has_the_same_certificate() { domain_at second .certificate.expiresAt | cmp "$work/expires" - && domain_at second .sharing.sharedWith; }

check_standby() {
  require "the tenant has a bucket" start_tenants_bucket
  require "the local cluster has a certificate authority" start_second_authority
  require "which validates at the server" connect_providers
  require "the server serves a domain over HTTPS" serve_at_first
  require "it exports the application to the bucket" schedule_exports
  check "its status shows that" within 60 shows_the_export
  require "the local cluster gets a suspended standby from the bucket" create_standby
  require "the domain is shared" share_domain
  require "the standby gets a certificate while DNS leads to the server" note_certificate
  require "visitors write before and after the next export" write_around_an_export
  require "the server is killed" kill_first
  require "one command promotes the standby" second agent import till --s3 "$work/bucket.env" --replace --yes
  require "the DNS changes" point_domain_at 11 "$INTERNET_IP"
  check "HTTPS answers with the data of the last export" within 120 shop_has "old exported"
  check "the standby has kept its certificate and its sharing" has_the_same_certificate
}
