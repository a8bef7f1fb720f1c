#!/usr/bin/env bash
# Proves that the local cluster starts, recovers and goes without a trace. It takes the running cluster down and leaves none.
# Usage: test-lifecycle.sh          prints one line per check; exit code 0 when all hold.
set -euo pipefail
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../cluster" && pwd)
for part in lib settings processes cgroups ../tests/cluster/checks; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
export PATH=$BIN:$PATH:/usr/sbin:/sbin KUBECONFIG=$KUBECONFIG_FILE
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Everything of the machine that a cluster touches, in a form that two looks can be compared.
look() ( set +eo pipefail
  echo "# mounts"; awk '{print $2, $3}' /proc/self/mounts | sort
  echo "# links"; ip -br link | awk '{print $1}' | sort
  echo "# addresses"; ip -br addr | sort
  echo "# routes"; ip route show table all | grep -v '^broadcast\|cache' | sort; ip rule
  echo "# network namespaces"; ip netns list | sort
  echo "# firewall"; for table in filter nat mangle raw; do iptables -w -t $table -S 2>/dev/null | grep '^-A' || true; done
  echo "# cgroups"; find /sys/fs/cgroup -maxdepth 3 -type d | grep -E 'kube|mandala' | sort
  echo "# folders"; find /run /var/lib /var/log /etc /opt /usr/libexec -maxdepth 1 | grep -vE '/run/(utmp|lock)' | sort
  echo "# settings"; for name in net.ipv4.ip_forward net.ipv4.conf.all.accept_redirects vm.overcommit_memory vm.panic_on_oom \
    kernel.panic kernel.panic_on_oops kernel.unprivileged_bpf_disabled kernel.timer_migration kernel.keys.root_maxkeys; do sysctl "$name"; done
) 2>/dev/null

# Programs that run on the state of the cluster, or live in the node's or a pod's place. Tests of other kinds use the same
# programs on state of their own: those are not looked at.
our_processes() {
  local exe pid name
  for exe in /proc/[0-9]*/exe; do
    pid=${exe#/proc/}; pid=${pid%/exe}
    case $(readlink "$exe" 2>/dev/null) in
      */bin/kubectl | */bin/helm) ;;
      "$CACHE"/packages/*) ! tr '\0' ' ' <"/proc/$pid/cmdline" 2>/dev/null | grep -qF "$STATE/" || echo "$pid" ;;
    esac
  done
  for name in "$NETNS" "$NETNS-worker-1"; do [ ! -e /run/netns/"$name" ] || ip netns pids "$name"; done
  pod_processes
  if pid=$(pid_of watch-images); then echo "$pid"; fi
  if pid=$(pid_of watch-volumes); then echo "$pid"; fi
  pgrep --ns $$ --nslist pid -f "^socat TCP-LISTEN:($HTTP_PORT|$HTTPS_PORT|$BRIDGE_PORT),.*TCP:($NODE_IP:|$BRIDGE)" || true
}

no_process_is_left() {
  local left; left=$(our_processes | sort -un)
  [ -z "$left" ] || { echo "left:"; for pid in $left; do tr '\0' ' ' <"/proc/$pid/cmdline" | cut -c1-150; echo; done; return 1; }
}

nothing_is_left() { no_process_is_left && look >"$work/after" && diff "$work/before" "$work/after"; }

kill_everything() {
  local pids; pids=$(our_processes | sort -un)
  [ -n "$pids" ] || { echo "nothing ran"; return 1; }
  # shellcheck disable=SC2086
  kill -9 $pids
  for _ in $(seq 50); do no_process_is_left >/dev/null && return 0; sleep 0.1; done
  no_process_is_left
}

start_changes_nothing() {
  local before; before=$(cat "$RUN"/pids/*)
  "$HERE/start.sh" && [ "$(cat "$RUN"/pids/*)" = "$before" ]
}

# The hard link is the file as a reader has opened it. Writing in place would remove the comment from it too.
restart_replaces_the_kubeconfig_atomically() {
  local opened=$KUBECONFIG_FILE.opened
  ln -f "$KUBECONFIG_FILE" "$opened" && echo "# opened" >>"$opened" && one_is_started_again &&
    grep -x "# opened" "$opened" && [ ! "$opened" -ef "$KUBECONFIG_FILE" ] && rm "$opened"
}

# Without the cluster, its address would be looked for in the machine's network.
kubectl() { pid_of kube-apiserver >/dev/null && command kubectl "$@"; }

offers_its_cpus() { [ "$(kubectl get node "$NODE_NAME" -o 'jsonpath={.status.allocatable.cpu}')" -ge "$NODE_CPUS" ]; }

keeps_memory_for_kubernetes() {
  kubectl get node "$NODE_NAME" -o json | jq -e --argjson kept "$KUBERNETES_MEMORY_MIB" \
    '.status | [.capacity, .allocatable | .memory | rtrimstr("Ki") | tonumber] | .[0] - .[1] >= $kept * 1024'
}

is_pinned() { ctr images ls --quiet 'labels."io.cri-containerd.pinned"==pinned' | grep -xF "$1"; }

status_is() { local code=0; "$HERE/status.sh" || code=$?; [ "$code" = "$1" ]; }

ingress_answers() { [ "$(curl -s -o /dev/null -w '%{http_code}' --retry 10 --retry-delay 1 --retry-all-errors "http://nobody.localhost:$HTTP_PORT/")" = 404 ]; }

imports_without_its_file() {
  local file=$work/pause-0123456789ab.tar
  tar --create --file "$file" --directory "$CACHE/images/addon-pause" oci-layout index.json blobs && "$HERE/import-images.sh" "$file" && rm "$file" && "$HERE/import-images.sh" "$file"
}

imports_while_its_layers_are_linked() {
  local layout=$work/linked-0123456789ab linker code=0
  cp -rL "$CACHE/images/addon-coredns" "$layout" && mkdir "$work/links" || return 1
  while ln -f "$layout"/blobs/sha256/* "$work/links" && rm "$work"/links/*; do :; done & linker=$!
  "$HERE/import-images.sh" "$layout" || code=$?
  kill "$linker"; return "$code"
}

write_something() { # a pod that writes to a volume, and a resource
  kubectl create namespace lifecycle
  kubectl -n lifecycle create configmap marker --from-literal=kept=yes
  kubectl apply -f - <<K
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: lifecycle}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: writer, namespace: lifecycle}
spec:
  selector: {matchLabels: {app: writer}}
  template:
    metadata: {labels: {app: writer}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: writer
        image: $REGISTRY/mandala/debian:1
        command: [sh, -c, "echo started >>/data/log; exec sleep infinity"]
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
K
  kubectl -n lifecycle rollout status deployment/writer --timeout=60s
}

writer_has_started() { # times
  local lines
  for _ in $(seq 120); do
    lines=$(kubectl -n lifecycle exec deployment/writer -- sh -c 'wc -l </data/log' 2>&1) && [ "$lines" = "$1" ] && return 0
    sleep 0.5
  done
  echo "wanted $1 starts, the volume says: $lines"; kubectl get pods -A; return 1
}

# A process that was killed is there for another moment.
kill_and_wait() { # name
  kill -9 "$(pid_of "$1")" || return 1
  for _ in $(seq 100); do pid_of "$1" >/dev/null || return 0; sleep 0.05; done
  echo "$1 outlived its killing"; return 1
}

# A program may end once more at its start, while what it left is still held; the next start finds that.
one_is_started_again() {
  kill_and_wait kube-controller-manager || return 1
  if "$HERE/start.sh" && status_is 0; then return 0; fi
  sleep 3; "$HERE/start.sh" && status_is 0
}

start_waits_for_pods() {
  local code=0
  "$HERE/start.sh" >"$work/start" 2>&1 || code=$?
  cat "$work/start"
  [ "$code" = 0 ] && grep -q "waiting for the pods" "$work/start" && ! grep -q "pods are not ready" "$work/start"
}

recovers_and_waits() {
  local since; since=$(date -u +%FT%TZ)
  start_waits_for_pods && kubectl -n kube-system get pods -o json |
    jq -e --arg since "$since" '[.items[] | select(.status.phase == "Running") | .status.containerStatuses[]] |
      length > 0 and all(.ready and .state.running.startedAt >= $since)'
}

resumes_an_interrupted_wait() {
  echo 2020-01-01T00:00:00Z >"$RUN/restarted-at" && start_waits_for_pods &&
    grep -q "runs already" "$work/start" && [ ! -e "$RUN/restarted-at" ]
}

a_stranger_survives() { # a pid file that names a process which is not ours
  sleep 300 & local stranger=$!
  "$HERE/start.sh" || return 1
  kill -9 "$(pid_of kube-scheduler)"
  echo "$stranger 12345" >"$RUN/pids/kube-scheduler"
  "$HERE/start.sh" && kill -0 "$stranger" && status_is 0; local result=$?
  kill "$stranger" 2>/dev/null; return $result
}

# A kernel without xt_physdev refuses every rule that uses it, and with it the whole table that iptables-restore was given.
starts_without_physdev() {
  local bin=$work/without-physdev
  mkdir -p "$bin"
  cat >"$bin/iptables" <<K
#!/bin/sh
case \$* in *physdev*) exit 2 ;; esac
exec $(command -v iptables) "\$@"
K
  cat >"$bin/iptables-restore" <<K
#!/bin/sh
rules=\$(cat)
case \$rules in *physdev*) exit 2 ;; esac
printf '%s\n' "\$rules" | $(command -v iptables-restore) "\$@"
K
  chmod 755 "$bin"/*
  PATH=$bin:$PATH "$HERE/start.sh" 2>&1 | tee "$work/start" && grep -q "warning: pods are routed here" "$work/start"
}

writer_connects_to_the_api_server() {
  # shellcheck disable=SC2016 # The pod's shell expands it.
  kubectl -n lifecycle exec deployment/writer -- timeout 5 bash -c ': <>"/dev/tcp/$KUBERNETES_SERVICE_HOST/443"'
}

enforces_a_policy() {
  write_something && within 30 writer_connects_to_the_api_server &&
    kubectl -n lifecycle apply -f - <<K && within 30 refuses "No route to host" writer_connects_to_the_api_server
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: no-egress}
spec: {podSelector: {}, policyTypes: [Egress]}
K
}

refuses_a_taken_port() {
  socat TCP-LISTEN:8080,bind=127.0.0.1,reuseaddr,fork SYSTEM:true & local holder=$! code=0
  for _ in $(seq 50); do ss -Hltn "sport = :8080" | grep -q . && break; sleep 0.1; done
  "$HERE/start.sh" 2>"$work/refusal" || code=$?
  kill $holder
  cat "$work/refusal"
  [ "$code" = 1 ] && grep -q "port 8080 is taken by socat (pid $holder)" "$work/refusal"
}

prepare_refusals() {
  mkdir -p "$work/bin" "$work/tiny"
  printf '#!/bin/sh\necho Darwin\n' >"$work/bin/uname"; chmod 755 "$work/bin/uname" "$work" "$work/bin"
  mount -t tmpfs -o size=16m tiny "$work/tiny"
  trap 'umount "$work/tiny" 2>/dev/null; rm -rf "$work"' EXIT
}

as_nobody() { cp -r "$HERE" "$work/scripts"; chmod -R a+rX "$work/scripts"; (cd / && setpriv --reuid=65534 --clear-groups env HOME=/nonexistent bash "$work/scripts/start.sh"); }

without_micromamba() { env HOME="$work/empty" MANDALA_CACHE="$work/empty" PATH=/usr/sbin:/usr/bin:/sbin:/bin unshare --net bash "$HERE/programs.sh" kubernetes; }

without_network() { env MANDALA_CACHE="$work/empty" unshare --net bash "$HERE/programs.sh" kubernetes; }

# Prints which of two stand-in archives would give llama.cpp.
chosen_archive() ( # version in the mirror, version in the snapshot; "pinned" is the wanted one
  MANDALA_DEBIAN_MIRROR=file:$work/mirror MANDALA_DEBIAN_SNAPSHOT=file:$work/snapshot
  for part in debian sid; do
    # shellcheck source=/dev/null
    . "$HERE/$part.sh"
  done
  for archive in mirror snapshot; do
    folder=$work/$archive/dists/sid/main/binary-$(dpkg --print-architecture); mkdir -p "$folder"
    printf 'Package: llama.cpp-tools\nVersion: %s\n\nPackage: other\nVersion: pinned\n' "$1" |
      sed "s/pinned/$(pinned_version llama.cpp-tools)/" | xz >"$folder/Packages.xz"
    shift
  done
  export MANDALA_DEBIAN_MIRROR MANDALA_DEBIAN_SNAPSHOT
  sid_archive llama.cpp-tools
)

chooses() { [ "$(chosen_archive "$2" "$3")" = "file:$work/$1" ]; } # archive, versions as above

keeps_the_image_of_the_cluster() {
  local images=$work/pruned/images
  mkdir -p "$images"/a-00000000000{3,4}
  touch -d '3 days ago' "$images"/a-00000000000{1,2}.tar
  touch -d '2 days ago' "$images/a-000000000003"
  echo "base.images=$images/a-000000000001.tar:$images/b-000000000002.tar" >"$work/pruned/facts.properties"
  env CACHE="$work/pruned" STATE="$work/pruned" bash -euo pipefail -c ". '$HERE/images.sh'; make_current a a-000000000004" &&
    diff <(printf '%s\n' a a-000000000001.tar a-00000000000{3,4}) <(ls "$images")
}

# What release 45642b3 left after a reboot, when its programs are gone: nothing of it may be touched.
refuses_a_cluster_whose_programs_are_gone() {
  mkdir -p "$STATE/cilium" "$STATE/etcd"; echo /elsewhere >"$STATE/checkout"; echo data >"$STATE/etcd/data"
  local result=0
  refuses "its program etcd is not in $work/empty/programs/bin any more" env MANDALA_CACHE="$work/empty" "$HERE/start.sh" || result=1
  [ "$(cat "$STATE/etcd/data")" = data ] || { echo "its data was touched"; result=1; }
  "$HERE/stop.sh"; return $result
}

refuses_taken_addresses() {
  ip route add blackhole 10.42.7.0/24
  local result=0; refuses "uses addresses of 10.42.0.0/16 already (blackhole 10.42.7.0/24" "$HERE/start.sh" || result=1
  ip route del blackhole 10.42.7.0/24; return $result
}

"$HERE/stop.sh"
prepare_refusals
look >"$work/before"
check "a second stop finds nothing to do" "$HERE/stop.sh"
check "status says that there is no cluster" status_is 3
check "another system is refused" refuses "needs Linux, this is Darwin" env PATH="$work/bin:$PATH" "$HERE/start.sh"
check "who is not root is refused" refuses "needs root" as_nobody
check "a full disk is named before a download" refuses "is full: 3 GiB are needed for the programs" env MANDALA_CACHE="$work/tiny" "$HERE/programs.sh" kubernetes
check "a micromamba that cannot be downloaded is named, with the way to install it" refuses "micromamba is missing.*Install it with" without_micromamba
check "a missing network is named" refuses "conda-forge cannot be reached" without_network
check "a pinned package comes from the mirror that has it" chooses mirror pinned pinned
check "and from the snapshot when the mirror has moved on" chooses snapshot 1:9.0-1 pinned
check "another version is never taken" refuses "llama.cpp-tools .* is neither in" chosen_archive 1:9.0-1 1:0.1-1
check "of old images the cache keeps the last one and the cluster's" keeps_the_image_of_the_cluster
check "a cluster of an earlier release is never opened by programs that cannot read it" refuses_a_cluster_whose_programs_are_gone
check "addresses that are taken are refused with their route" refuses_taken_addresses
check "a port that is taken is refused with the name of its holder" refuses_a_taken_port
check "which leaves nothing" nothing_is_left
check "the cluster starts" "$HERE/start.sh"
check "status says that it runs" status_is 0
check "pods may request more CPUs than a small machine has" offers_its_cpus
check "memory is kept for Kubernetes itself" keeps_memory_for_kubernetes
check "the image that makes volumes is never collected" is_pinned "$REGISTRY/mandala/debian:1"
for tag in debian 3.1.2; do check "the registry's image has the tag $tag" is_pinned "$REGISTRY/mandala/registry:$tag"; done
check "the ingress answers" ingress_answers
check "a second start changes nothing" start_changes_nothing
check "an imported image needs its file no more" imports_without_its_file
check "an image is imported while another one is made from its layers" imports_while_its_layers_are_linked
for file in missing.tar missing-0123456789ab.tar; do
  check "$file, which was never imported, is named" refuses "there is no image file" "$HERE/import-images.sh" "$work/$file"
done
check "a pod writes to a volume" write_something
check "which it did once" writer_has_started 1
check "its log is on the disk" compgen -G "$STATE/node/var/log/pods/lifecycle_writer-*/writer/0.log"
check "a program that died is started again, and the kubeconfig stays readable" restart_replaces_the_kubeconfig_atomically
check "while the pods go on" writer_has_started 1
check "ten nodes are refused" refuses "can have 1 to 9 nodes" "$HERE/nodes.sh" count 10
check "a node is added" "$HERE/nodes.sh" count 2
check "and is not removed by a smaller count" refuses "fewer would lose volumes" "$HERE/nodes.sh" count 1
check "everything is killed" kill_everything
check "status says so" status_is 3
check "a start recovers by itself, and waits for its pods" recovers_and_waits
check "with both nodes" kubectl wait --for condition=Ready node/local node/worker-1
check "a start resumes a wait for pods that was interrupted" resumes_an_interrupted_wait
check "its resources are still there" kubectl -n lifecycle get configmap marker
check "its pods run again, with their volumes" writer_has_started 2
check "the ingress answers again" ingress_answers
check "a pid that belongs to somebody else is left alone" a_stranger_survives
check "the cluster stops" "$HERE/stop.sh"
check "a stop leaves nothing" nothing_is_left
check "the cluster starts once more" "$HERE/start.sh"
check "everything is killed once more" kill_everything
check "a stop of a killed cluster works" "$HERE/stop.sh"
check "and leaves nothing" nothing_is_left
check "the cluster starts after that, even if the kernel cannot filter on a bridge, and warns of it" starts_without_physdev
check "its routed pods obey a network policy" enforces_a_policy
check "and stops" "$HERE/stop.sh"
check "leaving nothing" nothing_is_left

end_checks
