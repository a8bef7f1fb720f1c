#!/usr/bin/env bash
# Measures the operator's image on a control plane of its own, in a network namespace of its own. Needs root, and no cluster.
# scale.sh          table, then burst
# scale.sh table    AGENTS (100) in PROJECTS (6), beside the Go operator in scale/peer: RUNS (3) of each, in turn
# scale.sh burst    BURST (1000) Agents at once, 20 to a project: the time from a ready pod to the Ready status
# scale.sh large    each of SIZES ("1000 10000") Agents, 20 to a project: created, changed, the leader killed, deleted
# MEMORY_MIB        the operator's memory limit (default: the chart's)
# LAYOUT            the folder of an operator image, to compare versions (default: this checkout's)
# OPERATOR          a command to run in place of the image, such as a full JDK with a profiler
# PATIENCE          the longest wait without progress (10m)
#
# The peer has no releases, finalizers or Events, and compares a hash where the operator compares each field. A change is one write for it, and four
# for the operator (docs/reference/reconcile.md). The table's medians leave out the first creation after the operator's start.
# Burst and large run without quota admission, priority and fairness, and the controller manager.
# By async-profiler, no function uses more than 3% of the operator's CPU. OkHttp, HTTP/1.1, other executors and huge pages save no more than runs differ.
set -euo pipefail
SELF=$(readlink -f "${BASH_SOURCE[0]}")
SOURCES=${SELF%.sh}
# shellcheck source=/dev/null
. "${SELF%/*}/lib.sh"
smallest AGENTS=4 PROJECTS=2 RUNS=1 BURST=4 SIZES=4
HERE=$CHECKOUT/cluster
for part in lib conda go; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
PATH=$BIN:$PATH

unpack_image() { # its folder /opt
  local layout manifest layer
  layout=${LAYOUT:-$("$CHECKOUT/dev/images/build.sh" --layouts operator | cut -d' ' -f3)}
  manifest=$(jq -r '.manifests[0].digest' "$layout/index.json")
  for layer in $(jq -r '.layers[-3:][].digest' "$layout/blobs/${manifest/://}"); do tar -xf "$layout/blobs/${layer/://}" -C "$WORK"; done
}

compile() { # folder of a Go module, its package, name of the program
  (cd "$1" && PATH=$(find_go):$PATH GOTOOLCHAIN=local CGO_ENABLED=0 GOGC=400 go build -buildvcs=false -gcflags all=-dwarf=false -trimpath -ldflags '-s -w' -o "$WORK/bin/$3" "$2")
}

limit_memory() {
  local file=memory.max
  if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
    echo +memory >/sys/fs/cgroup/cgroup.subtree_control
    LIMITED=/sys/fs/cgroup/mandala-benchmark-$$
  else
    file=memory.limit_in_bytes LIMITED=/sys/fs/cgroup/memory/mandala-benchmark-$$
  fi
  mkdir "$LIMITED"
  MEMORY_MIB=${MEMORY_MIB:-$(sed -n '/^operator:/,/^$/s/.*limits: {memory: \([0-9]*\)Mi}/\1/p' "$CHECKOUT/charts/mandala/values.yaml")}
  echo "${MEMORY_MIB}M" >"$LIMITED/$file"
  echo "the operator's memory limit: $MEMORY_MIB MiB"
}

account() { # name, user, groups
  local token
  token=$(openssl rand -hex 16)
  echo "$token,$2,$1,\"$3\"" >>tokens.csv
  cat >"$1.kubeconfig" <<END
---
{apiVersion: v1, kind: Config, current-context: it, contexts: [{name: it, context: {cluster: it, user: it}}], users: [{name: it, user: {token: "$token"}}],
 clusters: [{name: it, cluster: {server: "https://127.0.0.1:6443", certificate-authority: "$PWD/certificates/apiserver.crt"}}]}
END
}

await_program() { # the name of the one that was started last, a command that succeeds when it is ready
  until "${@:2}" >/dev/null 2>&1; do
    if ! kill -0 $! 2>/dev/null || [ "$SECONDS" -gt 300 ]; then die "$1 did not start: $(tail -3 "$1.log")"; fi
    sleep 1
  done
}

start_control_plane() { # table, burst or large
  local without=() collect=200
  account admin admin system:masters
  account operator system:serviceaccount:mandala-system:mandala-operator system:serviceaccounts,system:serviceaccounts:mandala-system
  account peer system:serviceaccount:default:peer system:serviceaccounts
  export KUBECONFIG=$PWD/admin.kubeconfig
  openssl ecparam -name prime256v1 -genkey -noout -out accounts.key
  [ "$1" = table ] || without=(--disable-admission-plugins=ResourceQuota --enable-priority-and-fairness=false) collect=600
  # Not the local cluster's etcd: with that old version the API server reads every list from etcd, and not from its cache.
  GOGC=$collect "$WORK/bin/etcd" --data-dir=etcd --unsafe-no-fsync --quota-backend-bytes=8000000000 --log-level=error \
    --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379 >etcd.log 2>&1 &
  GOGC=$collect GOMEMLIMIT=$(awk '/^MemAvailable/ {printf "%dKiB", $2 / 2}' /proc/meminfo) \
    kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none \
    --cert-dir=certificates --token-auth-file=tokens.csv --authorization-mode=RBAC --service-cluster-ip-range=10.43.0.0/16 \
    --feature-gates=SizeBasedListCostEstimate=false,DetectCacheInconsistency=false --service-account-issuer=https://example.org \
    --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key "${without[@]}" >kube-apiserver.log 2>&1 &
  await_program kube-apiserver kubectl get --raw /readyz
}

start_controllers() { # after the CRDs, which the garbage collector would otherwise find half a minute later
  kube-controller-manager --kubeconfig=admin.kubeconfig --leader-elect=false --secure-port=0 --kube-api-qps=200 --kube-api-burst=400 \
    --controllers=garbage-collector-controller,resourcequota-controller,deployment-controller,replicaset-controller >kube-controller-manager.log 2>&1 &
}

installed() { kubectl get -n mandala-system "$1" -o json | jq -r ".data[\"$2\"]"; } # object, key

install_chart() { # and gives the operator and the registry what their pods would have
  helm install mandala "$CHECKOUT/charts/mandala" -n mandala-system --create-namespace --no-hooks --set domain=example.org,ledger.enabled=false \
    --set registry.host=127.0.0.1:5000,registry.insecure=true,registry.ingress.enabled=false >/dev/null
  kubectl apply -f "$SOURCES/peer/deploy" >/dev/null
  kubectl patch validatingwebhookconfiguration mandala --type=json >/dev/null -p \
    "[{op: replace, path: /webhooks/0/clientConfig, value: {url: 'https://127.0.0.1:$(installed configmap/mandala-operator config.yaml | sed -n '/^webhook:/,$s/^  port: //p' | head -1)/validate'}}]"
  installed secret/mandala-registry-token tls.key | base64 -d >./tls.key
  installed secret/mandala-registry-token tls.crt | base64 -d >./tls.crt
  installed secret/mandala-receipt-key key | base64 -d >./key
  installed configmap/mandala-operator config.yaml | sed -E "s,/etc/mandala-(registry|receipts),$PWD," >./config.yaml
  installed configmap/mandala-registry config.yml | sed -E "s,/etc/mandala-registry-token|/var/lib/registry,$PWD,; s,level: info,level: error," >registry.yaml
  OTEL_TRACES_EXPORTER=none registry serve registry.yaml >registry.log 2>&1 &
  await_program registry curl -s --noproxy "*" http://127.0.0.1:5000/v2/
}

write_launchers() {
  [ -n "${OPERATOR:-}" ] || mount --bind "$WORK/opt" /opt
  cat >operator <<END
#!/bin/sh -e
echo \$\$ >"$LIMITED/cgroup.procs"
export KUBECONFIG="$PWD/operator.kubeconfig" MANDALA_CONFIG="$PWD/config.yaml" POD_NAME=operator-\$\$
exec ${OPERATOR:-/opt/java/bin/java @/opt/mandala/java.args}
END
  printf '#!/bin/sh\nexec "%s" --operator-kubeconfig "%s"\n' "$WORK/bin/peer" "$PWD/peer.kubeconfig" >peer
  chmod +x operator peer
}

inside() { # mode, agents, projects. The first process of its namespace: all others end with it.
  cd "$(mktemp -d "$WORK/run-XXXX")"
  ip link set lo up
  start_control_plane "$1"
  install_chart
  [ "$1" != table ] || start_controllers
  write_launchers
  "$WORK/bin/load" -folder "$PWD" -agents "$2" -projects "$3" -runs "${RUNS:-3}" -patience "${PATIENCE:-10m}" "$1" ||
    { grep -v '"level":"INFO"' operator.log | tail -20 | cut -c1-600 >&2; exit 1; }
  ! grep -q OutOfMemoryError operator.log || die "the operator's heap was too small"
}

isolated() { unshare --net --pid --mount-proc --fork --kill-child "$SELF" inside "$@"; }

if [ "${1:-}" = inside ] && [ $$ = 1 ]; then inside "${@:2}"; exit; fi
[[ "$*" =~ ^(table|burst|large)?$ ]] || die "usage: dev/benchmarks/scale.sh [table|burst|large]"
[ "$(id -u)" = 0 ] || die "run this as root: it makes namespaces and a cgroup"
"$HERE/programs.sh" kubernetes registry
WORK=$(mktemp -d) LIMITED=""
trap 'rm -rf "$WORK"; [ -z "$LIMITED" ] || rmdir "$LIMITED"' EXIT
compile "$SOURCES" ./load load
compile "$SOURCES/etcd" go.etcd.io/etcd/server/v3 etcd
[ "${1:-table}" != table ] || compile "$SOURCES" ./peer peer
[ -n "${OPERATOR:-}" ] || unpack_image
limit_memory
export WORK LIMITED
print_load
[ "${1:-table}" != table ] || isolated table "${AGENTS:-100}" "${PROJECTS:-6}"
case ${1:-burst} in
  burst) sizes=${BURST:-1000} ;;
  large) sizes=${SIZES:-1000 10000} ;;
esac
for size in ${sizes:-}; do isolated "${1:-burst}" "$size" $(((size + 19) / 20)); done
