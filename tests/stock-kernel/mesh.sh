# Checks the limits and the isolation of a mesh that a user without root starts as the manual says. Sourced by test.sh, not run.
# shellcheck shell=bash

# The spore burns CPU. Once the file "grow" exists in its folder, a child of it asks for twice its memory.
publish_spore() (
  mkdir -p "$STATE/mesh" && cd "$STATE/mesh" || exit
  cat >program <<'K'
#!/bin/sh
touch health
cat ~developer/mesh/run/machine-key.json >key 2>&1
busybox httpd -f -p "$HOST:$PORT" &
until [ -e grow ]; do :; done
dd if=/dev/zero of=/dev/null bs=128M count=1
wait
K
  echo '{"name": "limited", "version": "v1", "command": "program", "nutrients": {"cpu_milli": 200, "memory_mb": 64}}' >spore.json
  mandala mesh build -manifest spore.json -binary program -o json >built.json && mandala mesh id >peer &&
    mandala mesh publish -spore out/limited-v1.spore &&
    tar --create repo | as_user developer 'rm -rf mesh && mkdir mesh && tar --extract --directory mesh'
)

# With -listen, the mesh has a child process before it has a spore.
start_mesh() {
  as_user developer "cd mesh; MANDALA_P2P=/opt/cli/p2p systemd-run --user --scope -p Delegate=yes --unit mesh /opt/jdk/bin/java @/opt/cli/arguments mesh run \
    -listen 127.0.0.1:4001 -trust $(jq -r .publicKey "$STATE/mesh/built.json") -trust-peer $(cat "$STATE/mesh/peer") \
    -app limited -digest $(jq -r .digest "$STATE/mesh/built.json") -instances 1 -nodes 1 -edge 127.0.0.1:8080 -startup 2m -isolation require </dev/null >log 2>&1 & echo \$! >pid" && mesh_answers
}

mesh_log() { as_user developer cat mesh/log; }

mesh_answers() { as_user developer curl -fsS --max-time 60 --retry 60 --retry-delay 5 --retry-all-errors 127.0.0.1:8080/limited/health || { mesh_log; return 1; }; }

spore_cgroup() { echo "/sys/fs/cgroup$(on_machine "cut -d: -f3 /proc/\$(pgrep --oldest --euid developer busybox)/cgroup")"; }

# Only the mesh gets the signal. Its scope ends with its last process.
stop_mesh() { as_user developer "kill \$(cat mesh/pid)" && within 120 as_user developer 'grep Stopped mesh/log && ! systemctl --user is-active mesh.scope'; }

test_mesh() {
  as_user developer systemctl --user stop mesh.scope >/dev/null 2>&1 || true
  require "a spore is published" publish_spore
  require "a mesh without root serves it" start_mesh
  require "the system's systemd reloads" reload_systemd
  require "the user's systemd reloads" as_user developer systemctl --user daemon-reload
  check "the spore's CPU limit holds" is_throttled_to 200 "$(spore_cgroup)"
  check "it cannot read the mesh's key" says 'No such file' as_user developer curl -fsS --max-time 60 127.0.0.1:8080/limited/key
  as_user developer 'cd mesh/run/node-1/instances/*/app && touch grow'
  check "its memory limit kills it, although the machine has swap" within 90 says 'signal 9' mesh_log
  check "the mesh says why it ended" says 'out of memory' mesh_log
  check "the mesh starts it again" mesh_answers
  check "the mesh ends with its spores" stop_mesh
}
