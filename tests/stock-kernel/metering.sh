# Compares a project's receipts with what the worker's kernel has counted. Sourced by test.sh, not run.
# shellcheck shell=bash

# Notes the time, the microseconds of CPU and the bytes of memory, every five seconds for half a minute.
sample_cgroup() { # cgroup
  on_machine "cd $1 && for _ in {1..6}; do read -r _ cpu <cpu.stat; echo \"[\$EPOCHREALTIME, \$cpu, \$(<memory.current)]\"; sleep 5; done" >>"$STATE/samples"
}

# Takes the last three windows within the samples, because scrapes time out while the worker starts a pod.
# They must be adjacent, cost their quantity times their price, and be within 10% of the kernel's figure.
is_charged() { # cpu or memory
  mandala ledger export "$PROJECT" | jq --exit-status --slurp --arg item "$1" --slurpfile samples "$STATE/samples" '
    def cpu_at($time): ($samples | map(select(.[0] <= $time)) | last) as $a | ($samples | map(select(.[0] > $time)) | first) as $b
      | $a[1] + ($b[1] - $a[1]) * ($time - $a[0]) / ($b[0] - $a[0]);
    def counted: if $item == "cpu" then cpu_at(.to) - cpu_at(.from)
      else . as {$from, $to} | ($to - $from) * ($samples | map(select(.[0] >= $from and .[0] < $to) | .[2]) | add / length) end;
    [.[].body | (.windowStart | fromdate) as $from | {$from, to: ($from + (.windowSeconds | tonumber))} + (.readings[] | select(.item == $item))
      | select(.from >= $samples[0][0] and .to < $samples[-1][0])]
    | (map(.from) | unique | .[-3] // 0) as $first | map(select(.from >= $first))
    | {windows: unique_by(.from) | length, kernel: {from: map(.from) | min, to: map(.to) | max} | counted, billed: map(.quantity | tonumber) | add,
      msat: map(.msat | tonumber) | add, due: map((.quantity | tonumber) * (.price | tonumber) / (.divisor | tonumber)) | add,
      gap: ((map(.to) | max) - $first - (unique_by(.from) | map(.to - .from) | add))}
    | ., (.windows >= 3 and .gap == 0 and .msat > 0 and (.msat - .due | fabs) < 3 and (.billed / .kernel - 1 | fabs) < 0.1)' || { sample_cgroup "$(cgroup_of burner)"; return 1; }
}

# Nobody reads the pipe, so dd keeps its buffer.
test_metering() {
  require "the project has no other pods" within "$PATIENCE_SECONDS" has_no_pods
  require "an agent burns CPU and holds 48 MiB" start_agent burner "dd if=/dev/zero bs=48M count=1 | sleep 9999 & while :; do :; done & $SERVE" 'resources: {cpuLimit: 100m, memory: 64Mi, memoryLimit: 128Mi}'
  rm -f "$STATE/samples"
  require "the kernel counts its use" sample_cgroup "$(cgroup_of burner)"
  check "its CPU is charged as the kernel counted it" within 600 is_charged cpu
  check "its memory is charged as the kernel counted it" within 180 is_charged memory
  check "the receipts are valid" mandala ledger verify "$PROJECT"
  delete_agents
}
