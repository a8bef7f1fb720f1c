#!/usr/bin/env bash
# Proves "mandala server" from the package, on a throwaway machine in a container. The local cluster may run meanwhile, and is not touched.
# Needs root, ./mandala package, and the downloads of a complete ./mandala up.
# Usage: tests/release/test-server.sh          prints one line per check; exit code 0 when all hold.
# shellcheck disable=SC2016 # the machine expands them
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
HERE=$CHECKOUT/cluster
for part in lib conda debian ../tests/cluster/checks ../tests/release/machine; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
DOMAIN=agents.test
UP=(/root/first/mandala server up --allow-unsupported-kubernetes --domain "$DOMAIN" --email admin@example.com
  --acme-directory https://acme.test:14000/dir --acme-ca /root/acme.crt)
NODE=(nsenter --net=/run/netns/mandala)

mandala() { on_machine mandala "$@"; }

kubectl() { on_machine /var/lib/mandala-server/cache/bin/kubectl --kubeconfig /var/lib/mandala-cluster/pki/admin.kubeconfig "$@"; }

project() { cat "$work/project"; } # the ID of the tenant's project, which is also its name in the cluster

agent() { echo "hello.$(project).$DOMAIN"; }

readable_agent() { echo "hello.$(tenant project address shop -o json | jq -r .readable).$DOMAIN"; }

# A tenant's own computer, which trusts Pebble and nobody else.
tenant_at() { # URL of a bridge, words...
  on_internet env -i HOME="$work/tenant" XDG_CONFIG_HOME="$work/tenant" PATH="$PATH" MANDALA_PASSPHRASE="correct horse battery" \
    JAVA_TOOL_OPTIONS="-Djdk.net.hosts.file=$work/tenant/hosts -Djavax.net.ssl.trustStore=$work/tenant/roots -Djavax.net.ssl.trustStorePassword=public" \
    "$work/package/mandala" "${@:2}" --remote "$1"
}

tenant() { tenant_at "https://bridge.$DOMAIN" "$@"; }

visit() { on_internet curl -sS --max-time 10 --noproxy '*' --cacert "$work/roots.pem" --connect-to "::$MACHINE_IP:" "$@"; }

eventually() { within 420 "$@" || { kubectl get pods -A; return 1; }; }

machine_refuses() { # sentence of the last line, command on the machine...
  local sentence=$1 said; shift
  if said=$(on_machine "$@" 2>&1); then echo "it did not fail: $said"; return 1; fi
  echo "$said"; tail -1 <<<"$said" | grep -q -- "$sentence"
}

# kubectl first: on a small machine, starting Java again and again would slow the pods down.
is_healthy() {
  kubectl -n mandala-system wait pods --selector app.kubernetes.io/component!=registry-gc --field-selector status.phase!=Succeeded,status.phase!=Failed \
    --for condition=Ready --timeout 30s && mandala server status
}

# Its pause would fail the pushes of a test that runs at that hour.
postpone_garbage_collection() {
  mkdir -p "$work/root/etc/mandala" &&
    echo "registry: {garbageCollection: {schedule: '10 $(date -u -d '12 hours' +%-H) * * *'}}" >"$work/root/etc/mandala/values.yaml"
}

prepare() {
  mkdir -p "$work"/{package,tenant} && tar -xf "$CHECKOUT"/target/dist/mandala-[0-9]*-linux-x64.tar -C "$work/package" --strip-components 1 &&
    start_internet && cp -al "$work/package" "$work/root/root/first" && cp "$work/acme.crt" "$work/root/root" &&
    mkdir "$work/root/root/first/tests" && cp -R "$CHECKOUT/tests/cluster" "$work/root/root/first/tests" &&
    echo "$MACHINE_IP bridge.$DOMAIN" >"$work/tenant/hosts" &&
    "$work/package/runtime/bin/keytool" -importcert -noprompt -file "$work/roots.pem" -keystore "$work/tenant/roots" -storepass public
}

look() { # at what a server changes
  on_machine sh -c 'find /etc/systemd/system /usr/local/bin /var/lib /opt /etc/needrestart -maxdepth 2 -name "*mandala*" 2>/dev/null; ls /sys/class/net; ip netns list
    iptables-save | grep ^-A; ss -Hltn "( sport = 80 or sport = 443 )"; ps -e -o comm | grep -E "kube|etcd|containerd|java|socat|mysql"; true'
}

is_unchanged() { look | diff "$work/before" -; }

refuses_without() { # sentence, file or folder
  local result=0
  on_machine mv "$2" "$2.away" || return 1
  machine_refuses "$1" "${UP[@]}" || result=1
  on_machine mv "$2.away" "$2"; return $result
}

refuses_beside() { # sentence, command that makes the obstacle, command that removes it
  local result=0
  on_machine sh -c "$2" || return 1
  machine_refuses "$1" "${UP[@]}" || result=1
  on_machine sh -c "$3"; return $result
}

refuses_other_users() {
  on_machine cp -al /root/first /tmp/first && machine_refuses "needs root" setpriv --reuid 65534 /tmp/first/mandala server up && on_machine rm -r /tmp/first
}

explains_a_closed_port() {
  local result=0 rule=(OUTPUT -d "$MACHINE_IP" -p tcp --dport 443 -j REJECT)
  copy_downloads && on_internet iptables -w -A "${rule[@]}" || return 1
  machine_refuses "acme:error.*443" "${UP[@]}" || result=1
  on_internet iptables -w -D "${rule[@]}"; return $result
}

names_what_to_do_next() {
  local said; said=$(mandala server up) || return 1
  echo "$said"; grep -q move-to-k3s <<<"$said" && grep -qE '^isolation +ok' <<<"$said" && tail -1 <<<"$said" | grep -q "^Next.*mandala doctor"
}

says_that_kubernetes_is_unsupported() {
  mandala server status | grep "UNSUPPORTED.*K3s" && mandala server status -o json | grep -E '"supported" *: *false'
}

# As needrestart reads it. Debian's minimal system has Perl.
is_exempt_from_needrestart() {
  on_machine perl -e 'do "/etc/needrestart/conf.d/mandala.conf"; exit !grep { "mandala.service" =~ $_ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}}'
}

create_project() {
  tenant login && tenant project create shop && kubectl get projects -o name | grep -oE '[0-9a-f]{32}$' >"$work/project"
}

awaits_its_deposit() { kubectl get project "$(project)" -o yaml | grep AwaitingDeposit && ! kubectl get namespace "mandala-project-$(project)"; }

deposit() {
  mandala ledger credit "$(project)" 424242 --reason test && kubectl wait "project/$(project)" --for condition=Ready --timeout 3m
}

push_agent() {
  mkdir -p "$work/tenant/hello" && echo '{"name": "hello", "main": "index.js"}' >"$work/tenant/hello/package.json" &&
    echo 'require("http").createServer((request, response) => response.end("hello, " + request.headers["x-forwarded-for"])).listen(process.env.PORT)' \
      >"$work/tenant/hello/index.js" &&
    echo "$MACHINE_IP $(agent) $(readable_agent)" >>"$work/tenant/hosts" && tenant agent push "$work/tenant/hello" --project shop --name hello
}

answers() { visit --fail "https://${1:-$(agent)}/" | grep -Fx "hello, $INTERNET_IP"; }

redirects() { [ "$(visit -o /dev/null -w '%{redirect_url}' "http://bridge.$DOMAIN/a")" = "https://bridge.$DOMAIN/a" ]; }

add_custom_domain() {
  write_zone 2 "own A $MACHINE_IP" "mandala_project.own TXT mandala-project-verification=$(project):agent" &&
    eventually tenant domains add own.test --project shop &&
    kubectl -n "mandala-project-$(project)" wait agent/hello --for condition=Certified --timeout 3m && eventually answers own.test
}

connects() { on_internet timeout 2 bash -c ": </dev/tcp/$1/$2"; }

# Also for a neighbor in the same network, who can route the cluster's addresses to the machine.
has_only_two_ports() {
  local target
  on_internet ip route replace 10.40.0.0/14 via "$MACHINE_IP" && connects "$MACHINE_IP" 443 || return 1
  for target in "$MACHINE_IP "{6443,7777,8080,8443,10250} "10.40.0.2 "{6443,8080,10250} "10.43.0.20 5000"; do
    # shellcheck disable=SC2086 # address and port
    if connects $target; then echo "$target is open"; return 1; fi
  done
}

keeps_pods_from_the_machine() {
  on_machine systemd-run --unit private socat TCP-LISTEN:2222,fork,reuseaddr SYSTEM:true && eventually connects "$MACHINE_IP" 2222 &&
    ! on_machine "${NODE[@]}" timeout 2 bash -c ": </dev/tcp/$MACHINE_IP/2222" && on_machine systemctl stop private &&
    on_machine "${NODE[@]}" curl -sS --fail --insecure --max-time 10 --resolve "$(agent):443:$MACHINE_IP" "https://$(agent)/"
}

node_resolves_names() { on_machine sh -c 'nsenter --target "$(cut -d" " -f1 /run/mandala/pids/containerd)" --net --mount getent hosts acme.test'; }

has_no_shortcuts() {
  ! kubectl -n mandala-system get configmaps -o yaml | grep -E 'trusted-test|(playMoney|allowMock|anybody): true|welcomeSatoshis: "?[1-9]' &&
    ! on_machine pgrep -af unsafe-no-fsync && ! kubectl get projects,runners -A -o name | grep -E '/(demo|models|tiny)$'
}

is_metered() { mandala ledger entries "$(project)" --kind debit -o json | grep -i debit; }

back_up() { on_machine rm -rf /root/backup && mandala backup create /root/backup && mandala backup verify /root/backup; }

acme_write_times() { on_machine stat -c '%n %y' /var/lib/mandala-cluster/acme{-directory,/roots.pem}; }

keeps_acme_files() { acme_write_times | diff "$work/acme-write-times" -; }

mends_itself() {
  acme_write_times >"$work/acme-write-times" || return 1
  on_machine sh -c 'kill -9 "$(cut -d" " -f1 /run/mandala/pids/kube-scheduler)"; iptables -t nat -F' && eventually answers && eventually is_healthy
}

certificate() { on_internet openssl s_client -connect "$MACHINE_IP:443" -servername "$(agent)" </dev/null 2>/dev/null | openssl x509 -noout -serial; }

is_as_before() {
  eventually answers && certificate | diff "$work/certificate" - && eventually is_healthy &&
    eventually tenant ledger show shop && mandala ledger entries "$(project)" --kind top-up | grep 424242
}

# It returns to the disk that it had before the full one.
reboot_machine() { on_machine rm -r /root/first && shut_down && umount "$work/$STATE_OF_MACHINE" && rm "$work/disk" && boot; }

# The service reports that it has started before its pods have, while the API server still calls them ready.
installs_right_after_a_reboot() {
  local said
  within 420 on_machine systemctl is-active --quiet mandala || return 1
  said=$(mandala server up 2>&1) || { echo "$said"; return 1; }
  echo "$said"; grep -q "waiting for the pods to start again" <<<"$said" && ! grep -q "some pods are not ready" <<<"$said"
}

STATE_OF_MACHINE=root/var/lib/mandala-cluster
LARGE_VOLUME=pvc-0_mandala-project-gone_large-data

# The machine shares this host's disk, so a copy of its state gets one of its own. That is a sparse file, which fallocate fills without
# taking the host's space. It is so large that the reserve alone does not end the evictions.
reboot_on_a_full_disk() {
  local round state=$work/$STATE_OF_MACHINE large=$work/$STATE_OF_MACHINE/volumes/$LARGE_VOLUME
  certificate >"$work/certificate" && shut_down && mkdir "$work/copy" && truncate --size 40G "$work/disk" &&
    mkfs.ext4 -q -m 0 -E lazy_journal_init=1 "$work/disk" && mount -o loop,noinit_itable "$work/disk" "$work/copy" || return 1
  # The copy of the reserve is sparse, and there is none if the host's disk is almost full.
  cp -a "$state/." "$work/copy" && fallocate --length 512M "$work/copy/disk-reserve" &&
    umount "$work/copy" && mount -o loop,noinit_itable "$work/disk" "$state" && mkdir "$large" || return 1
  for round in 1 2 3; do fallocate --length 40G "$large/$round" 2>/dev/null; sync --file-system "$state"; done # each takes what is left
  [ "$(df -m --output=avail "$state" | tail -n 1)" -le 2 ] && boot
}

starts_on_its_reserve() { within 420 on_machine systemctl is-active --quiet mandala && kubectl get --raw /readyz; }

names_the_full_disk() { { mandala server status || true; } | grep "^disk.*mandala server clean"; }

lists_the_large_volume() { mandala server clean | grep "MiB  $LARGE_VOLUME"; }

recovers_from_a_full_disk() {
  mandala server clean --delete-volume $LARGE_VOLUME --yes && kubectl wait nodes --all --for condition=DiskPressure=false --timeout 10m && is_as_before
}

# Nothing but the disk is in the way: the quota allows it.
refuses_a_volume_beyond_the_disk() {
  kubectl patch project "$(project)" --type merge --patch '{"spec": {"quota": {"storage": "1Pi"}}}' &&
    within 420 notes_its_disk && sleep 15 || return 1 # the operator reads it every ten seconds
  refuses "provider's disk has room for" tenant agent set hello 'databases.redis={}' databases.redis.size=900Ti --project shop && answers
}

notes_its_disk() { kubectl get nodes -o yaml | grep mandala.network/disk; }

# An unknown RuntimeClass keeps the doctor's pods from starting.
tells_of_a_failed_check() {
  local values=$work/root/etc/mandala/values.yaml said result=0
  cp "$values" "$work/values.yaml" && echo 'bridge: {project: {template: {runtimeClassName: missing}}}' >>"$values" || return 1
  said=$(mandala server up -o json) || result=1
  cat "$work/values.yaml" >"$values"
  [ $result = 0 ] && jq -e '.doctor.healthy == false' <<<"$said"
}

# The same programs, with another name for the operator's image and a change in the cluster's scripts.
upgrade() {
  local newer=$work/root/root/newer
  cp -al "$work/package" "$newer" && sed -i 's|\(/operator:\)[^"]*|\1newer|' "$newer/images/index.json" &&
    sed -i '$a # newer' "$newer/cluster/start.sh" &&
    echo 'funding: {topUpText: ask us}' >>"$work/root/etc/mandala/values.yaml" && on_machine /root/newer/mandala server up &&
    kubectl -n mandala-system get deployment mandala-operator -o yaml | grep operator:newer &&
    kubectl -n mandala-system get configmaps -o yaml | grep "ask us" && on_machine grep -x "# newer" /var/lib/mandala-server/package/cluster/start.sh
}

rolls_back() {
  local image
  mandala server rollback && image=$(kubectl -n mandala-system get deployment mandala-operator -o 'jsonpath={.spec.template.spec.containers[0].image}') &&
    [[ $image == */operator:* && $image != *:newer ]] &&
    kubectl -n mandala-system get configmaps -o yaml | grep "ask us" && is_as_before
}

refuses_bad_input() {
  look >"$work/before"
  check "who is not root is refused" refuses_other_users
  check "a machine without systemd is refused" refuses_without systemd /run/systemd/system
  check "a missing micromamba is named" refuses_without micromamba /usr/local/bin/micromamba
  check "a port that is taken is refused" refuses_beside "80 .*socat" \
    "systemd-run --unit web socat TCP-LISTEN:80,bind=$MACHINE_IP,fork SYSTEM:true; until ss -Hltn 'sport = 80' | grep -q .; do sleep 0.1; done" "systemctl stop web"
  check "a K3s that is no server is refused" refuses_beside k3s.yaml "touch /usr/local/bin/k3s" "rm /usr/local/bin/k3s"
  check "a development cluster is refused" refuses_beside "development cluster" "ip netns add mandala" "ip netns del mandala"
  check "values that the chart rejects are refused" refuses_beside /etc/mandala/values.yaml "mkdir /etc/mandala; echo 'unknown: 1' >/etc/mandala/values.yaml" "rm -r /etc/mandala"
  check "a script that does not allow the unsupported Kubernetes is refused" machine_refuses --allow-unsupported "${UP[@]:0:3}" "${UP[@]:4}"
  check "a malformed email is refused" machine_refuses --email "${UP[@]:0:6}" --email admin
  check "a domain without records is refused" machine_refuses "does not resolve" "${UP[@]:0:4}" --domain nowhere.test --email admin@example.com
  check "a domain of another machine is refused" machine_refuses "resolves to $INTERNET_IP" "${UP[@]:0:4}" --domain elsewhere.test --email admin@example.com
  require "none of them changed anything" is_unchanged
}

# The machine covers parts of its /proc, so Linux mounts no new one in a user namespace.
turn_off_user_namespaces() { echo 'userNamespaces: false' >>"$work/root/etc/mandala/values.yaml"; }

# The host's disk is shared with other work. The kubelet needs this much of it anyway.
keep_less_free() { echo 'diskLimits: {keepFreePercent: 5}' >>"$work/root/etc/mandala/values.yaml"; }

installs() {
  require "the provider has values" postpone_garbage_collection
  require "and turns off user namespaces" turn_off_user_namespaces
  require "and keeps less of the disk free" keep_less_free
  require "it installs, and explains a port that the authority cannot reach" explains_a_closed_port
  require "a second run needs no options, gets the certificates, passes the quick checks, and names what to do next" names_what_to_do_next
  check "its status is healthy" eventually is_healthy
  check "and says that its Kubernetes is unsupported" eventually says_that_kubernetes_is_unsupported
  check "updates of libraries do not restart it" is_exempt_from_needrestart
}

serves() {
  require "a tenant creates a project over HTTPS" create_project
  check "which awaits its first deposit" awaits_its_deposit
  require "the provider's credit starts it" deposit
  require "the tenant pushes an agent" push_agent
  require "the agent has a certificate, and sees the visitor's address" eventually answers
  check "also at its readable address" eventually answers "$(readable_agent)"
  check "HTTP is redirected" redirects
  check "a custom domain gets a certificate" add_custom_domain
  check "only ports 80 and 443 are open" has_only_two_ports
  check "the cluster reaches public URLs, and no other port of the machine" keeps_pods_from_the_machine
  check "the node resolves names, to pull images" node_resolves_names
  check "nothing of development is on" has_no_shortcuts
  check "a volume that exceeds the disk is refused" refuses_a_volume_beyond_the_disk
  check "mandala down refuses" machine_refuses "mandala server" mandala down
  check "mandala up refuses" machine_refuses "mandala server" mandala up
  check "the test of the lifecycle refuses" machine_refuses "mandala server" /root/first/tests/cluster/test-lifecycle.sh
  check "a killed program and flushed firewall rules come back" mends_itself
  check "which rewrites neither the certificate authority's address nor its roots" keeps_acme_files
}

survives_a_full_disk() {
  require "the machine reboots with a full disk" reboot_on_a_full_disk
  check "Kubernetes starts" starts_on_its_reserve
  check "the status names the disk" names_the_full_disk
  check "server up names the way out" machine_refuses "mandala server clean" mandala server up
  check "cleaning lists the largest volume" lists_the_large_volume
  check "deleting it needs a confirmation" machine_refuses --yes mandala server clean --delete-volume $LARGE_VOLUME
  check "after which agent, certificate and balance are back" recovers_from_a_full_disk
  check "and so is the reserve" within 60 on_machine test -s /var/lib/mandala-cluster/disk-reserve
}

lasts() {
  require "the machine reboots, without the unpacked package" reboot_machine
  check "server up works right after the reboot" installs_right_after_a_reboot
  require "agent, certificate and balance are the same" is_as_before
  check "a newer package upgrades it, with the provider's values" upgrade
  check "agent, certificate and balance are still the same" is_as_before
  check "usage is charged" eventually is_metered
  check "a backup is made" eventually back_up
  check "a rollback brings the earlier operator back, and keeps agent, certificate and balance" rolls_back
  check "a failed quick check is reported, and the exit code stays 0" tells_of_a_failed_check
  check "removal needs a confirmation" machine_refuses --yes mandala server down
  check "the server is removed" mandala server down --yes
  # The command line may still be making its class cache, at the lowest priority.
  check "which leaves nothing" within 420 is_unchanged
}

[ "${BASH_SOURCE[0]}" = "$0" ] || return 0 # sourced, to repeat single steps
[ "$(id -u)" = 0 ] || die "this test needs root: run it with sudo"
ls "$CHECKOUT"/target/dist/mandala-[0-9]*-linux-x64.tar >/dev/null 2>&1 || die "there is no package: run ./mandala package"
"$HERE/programs.sh" pebble
work=$(mktemp -d "$CHECKOUT/target/server-XXXXXX"); trap remove_machine EXIT
require "a bare machine is made" make_machine
require "it gets the package, DNS and an ACME server" prepare
require "it boots" boot
refuses_bad_input
installs
serves
survives_a_full_disk
lasts
end_checks
