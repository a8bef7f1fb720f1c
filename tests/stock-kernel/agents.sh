# Checks the policies, limits and volumes of agents on the worker. Sourced by test.sh, not run.
# shellcheck shell=bash
SERVE='exec httpd -f -p 8080 -h /etc'
PATIENCE_SECONDS=420

in_project() { kubectl --namespace "mandala-project-$PROJECT" "$@"; }

as_neighbor() { PROJECT=$NEIGHBOR "$@"; }

# With this little memory, a slow pod gets no forwarder for localhost. That is a JVM, whose start would take the emulated CPU from the agents.
apply_agent() { # name, shell script, more members of its spec
  local more=${3:-}
  [[ $more == *resources:* ]] || more="resources: {memory: 64Mi, memoryLimit: 128Mi}, $more"
  in_project apply -f - <<<"
apiVersion: mandala.network/v1alpha1
kind: Agent
metadata: {name: $1}
spec: {source: {image: '$IMAGE'}, command: [sh, -c, '$2'], terminationGraceSeconds: 1, $more}"
}

await_reason() { # agent, reason of its condition Ready, seconds
  in_project wait "agent/$1" --for "jsonpath={.status.conditions[?(@.type==\"Ready\")].reason}=$2" --timeout "${3:-$PATIENCE_SECONDS}s" ||
    { in_project get "agent/$1" -o 'jsonpath={.status.conditions}'; return 1; }
}

pod_field() { in_project get pods --selector "mandala.network/agent=$1" -o "jsonpath={.items[0].$2}"; } # agent, path

runs_on_worker() { await_reason "$1" Running && says "^$NODE_NAME$" pod_field "$1" spec.nodeName; }

start_agent() { apply_agent "$@" && runs_on_worker "$1"; }

in_agent() { in_project exec "$(pod_field "$1" metadata.name)" -- "${@:2}"; }

# The emulated kubelet can lose a command's exit code, which kubectl then reports as 0. So the pod itself tells that it failed.
# shellcheck disable=SC2016
fails_in_agent() { says "$1" in_agent "$2" sh -c 'said=$("$@" 2>&1) || echo "$said"' sh "${@:3}"; } # pattern, agent, command...

cgroup_of() { echo "/sys/fs/cgroup/mandala/kubepods/burstable/pod$(pod_field "$1" metadata.uid)"; }

has_no_pods() { [ -z "$(in_project get pods -o name)" ]; }

# When pods end while others start, the emulated containerd misses its own deadlines and repeats its work for minutes.
delete_agents() {
  in_project delete agents --all --wait=false >/dev/null
  in_project delete pod caller --ignore-not-found --wait=false >/dev/null
  within "$PATIENCE_SECONDS" has_no_pods || say "warning: the pods of $PROJECT have not ended"
}

# The outsider is a pod on the first node that no policy selects. So only the worker's rules stand between it and an agent.
start_outsider() {
  kubectl run stock-kernel-outsider --image "$IMAGE" -- sh -c "$SERVE" && kubectl wait pod/stock-kernel-outsider --for condition=Ready --timeout 3m
}

delete_outsider() { kubectl delete pod stock-kernel-outsider --ignore-not-found --now >/dev/null; }

call_from_first_node() { # address; the caller is a pod of the project
  in_project delete pod caller --ignore-not-found --now && in_project apply -f - <<<"
apiVersion: v1
kind: Pod
metadata: {name: caller}
spec:
  nodeName: local
  restartPolicy: OnFailure
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: caller
    image: $IMAGE
    command: [sh, -c, 'until wget -q -O- $1:8080/hostname; do sleep 5; done']
    resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}" &&
    in_project wait pod/caller --for 'jsonpath={.status.phase}=Succeeded' --timeout 4m && in_project delete pod caller
}

test_policies() {
  local outsider server
  delete_outsider
  require "a pod without policies starts on the first node" start_outsider
  outsider=$(kubectl get pod stock-kernel-outsider -o 'jsonpath={.status.podIP}')
  require "the worker itself reaches that pod" on_machine ip netns exec "$NETNS" curl -fsS --max-time 30 "$outsider:8080/hostname"
  # They start in turn. With three at once, the emulated worker writes their rules later than a pod waits for them.
  require "an agent starts on the worker" start_agent server "$SERVE"
  require "so does a second one" start_agent client "wget -q -O- $outsider:8080/hostname; $SERVE"
  require "so does one of another project" as_neighbor start_agent neighbor "$SERVE"
  server=$(pod_field server status.podIP)
  check "an agent runs under the runtime's AppArmor profile" says 'containerd.*\(enforce\)' in_agent server cat /proc/1/attr/current
  check "it reaches an agent of its project by name" within 60 says '^server-' in_agent client wget -q -O- server/hostname
  check "its very first connection to a pod outside the project fails" says 'Connection refused' in_project logs "$(pod_field client metadata.name)"
  check "a later one is refused" fails_in_agent 'Connection refused' client wget -q -O- "$outsider:8080/hostname"
  check "another project on the worker cannot reach it" as_neighbor fails_in_agent 'Connection refused' neighbor wget -q -O- "$server:8080/hostname"
  check "a pod of its project on another node reaches it" call_from_first_node "$server"
  check "another pod of that node cannot" refuses 'Connection refused' kubectl exec stock-kernel-outsider -- wget -q -O- "$server:8080/hostname"
  delete_outsider; delete_agents; as_neighbor delete_agents
}

# Its program wants a whole core. A busy host only lowers the share that it gets.
is_throttled_to() { # millicores, cgroup
  on_machine "cat /proc/uptime $2/cpu.stat; sleep 15; cat $2/cpu.stat /proc/uptime" | awk -v limit="$1" '
    /^[0-9]/ {seconds = $1 - seconds} $1 == "usage_usec" {used = $2 - used} $1 == "nr_throttled" {throttled = $2 - throttled}
    END {millicores = used / seconds / 1000; print millicores " millicores, throttled " throttled " times"; exit !(throttled > 0 && millicores < limit * 1.25)}'
}

has_limits() { says '^5000 100000 67108864 4096$' on_machine "cat $(cgroup_of limited)/{cpu,memory,pids}.max | xargs"; }

# Starting and ending a unit makes systemd write the root cgroup's controllers again.
reload_systemd() { on_machine 'systemctl daemon-reload && systemctl daemon-reexec && systemd-run --wait -p CPUQuota=50% -p AllowedCPUs=0 true'; }

test_limits() {
  require "an agent with limits starts" start_agent limited "while :; do :; done & $SERVE" 'resources: {cpu: 50m, cpuLimit: 50m, memory: 32Mi, memoryLimit: 64Mi}'
  check "its cgroup limits CPU, memory and processes" has_limits
  require "systemd reloads" reload_systemd
  check "the limits are still there" has_limits
  check "the CPU limit holds" is_throttled_to 50 "$(cgroup_of limited)"
  in_agent limited dd if=/dev/zero of=/dev/null bs=128M count=1 >/dev/null 2>&1 || true
  check "one process over the memory limit ends the whole container, although the machine has swap" within 180 says OOMKilled pod_field limited status.containerStatuses
  delete_agents
  apply_agent greedy "dd if=/dev/zero of=/dev/null bs=128M count=1 && $SERVE" 'resources: {memory: 32Mi, memoryLimit: 64Mi}' >/dev/null
  check "an agent that needs more than its limit reports OutOfMemory" await_reason greedy OutOfMemory
  check "its status names the limit" says '64 ?Mi' in_project get agent greedy -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}'
  delete_agents
}

test_volume() {
  local word=kept-$RANDOM
  require "an agent with a volume starts" start_agent keeper "$SERVE" 'storage: {size: 1Gi}'
  require "it writes a file" in_agent keeper sh -c "echo $word >/data/word"
  check "the file is on the worker's disk" says "$word" on_machine "cat $CONTROL_PLANE_STATE/volumes/*/word"
  require "its pod is deleted" in_project delete pod "$(pod_field keeper metadata.name)"
  check "the next pod reads the file" within "$PATIENCE_SECONDS" says "$word" in_agent keeper cat /data/word
  delete_agents
  require "an agent that is root in a user namespace gives its volume away" start_agent miller "touch /data/sacks && chown -R 911:911 /data && chmod 700 /data && $SERVE" \
    'runAsUser: 0, userNamespace: true, storage: {size: 1Gi}'
  check "its root is another user on the worker" says '^ *0 +[1-9][0-9]+ +65536$' in_agent miller cat /proc/self/uid_map
  check "it runs under the runtime's AppArmor profile" says 'containerd.*\(enforce\)' in_agent miller cat /proc/1/attr/current
  check "the file has the same owner on the worker's disk" says '^911$' on_machine "stat -c %u $CONTROL_PLANE_STATE/volumes/*/sacks"
  check "it cannot make a device" fails_in_agent 'not permitted' miller mknod /tmp/disk b 8 0
  delete_agents
}
