#!/usr/bin/env bash
# Measures mandala agent move with a key: its time, the longest pause of a client that writes, and the command's memory.
# Usage: dev/benchmarks/move.sh [MEGABYTES...]      default: 100 1000, in files of 100 kB
# Needs the cluster of ./mandala up, and python3. Both projects are there, so no real network is measured. Deletes them. Asserts no time.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
MEGABYTES="100 1000" sizes=$*
smallest MEGABYTES=1
BRIDGE=http://localhost:7777
work=$(mktemp -d "${TMPDIR:-/tmp}/mandala-move-XXXXXX")
export XDG_CONFIG_HOME=$work
trap 'delete_project origin; delete_project destination; rm -rf "$work"' EXIT

mandala() { "$CHECKOUT/mandala" "$@" --remote=$BRIDGE; }

create_project() { mandala project create "$1" -o json | python3 -c 'import json, sys; print(json.load(sys.stdin)["metadata"]["name"])'; }

delete_project() { mandala project delete "$1" --yes >/dev/null 2>&1 || true; }

measure() { # megabytes, agent
  python3 - "$1" "$2.$origin.localhost" "$2.$destination.localhost" \
    "$CHECKOUT/mandala" agent move "$2" --project origin --to $BRIDGE --to-project destination --remote $BRIDGE <<'PYTHON'
import http.client, resource, subprocess, sys, time
megabytes, origin, destination, *command = sys.argv[1:]

def ask(host, path, seconds=5):
    connection = http.client.HTTPConnection("127.0.0.1", 8080, timeout=seconds)
    try:
        connection.request("POST", path, headers={"Host": host})
        answer = connection.getresponse()
        return answer.read().decode() if answer.status == 200 else None
    except (OSError, http.client.HTTPException):
        return None
    finally:
        connection.close()

assert ask(origin, f"/fill/{megabytes}", 600) is not None, "the files were not made"
start = last = time.time()
move = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
acknowledged, pause, log, seconds = [], 0, None, None
while log is None or seconds is None:
    for host in origin, destination:
        number = str(len(acknowledged))
        answer = ask(host, "/write/" + number)
        if answer is not None:
            acknowledged.append(number)
            pause, last = max(pause, time.time() - last), time.time()
            log = answer if host == destination else log
    if seconds is None and move.poll() is not None:
        assert move.returncode == 0, "the move failed"
        seconds = time.time() - start
    assert seconds is None or time.time() < start + seconds + 300, "the destination does not answer"
    time.sleep(0.1)
lost = set(acknowledged) - set(log.split())
memory = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10
print(f"{megabytes} MB: move {seconds:.0f} s, pause {pause:.1f} s, {memory} MiB, {len(lost)} of {len(acknowledged)} writes lost")
PYTHON
}

mkdir "$work/files"
echo '{"name": "files", "main": "index.js"}' >"$work/files/package.json"
echo '{"schema": "mandala-agent", "name": "files", "agent": {}, "storage": {"enabled": true, "size": "2Gi"}}' >"$work/files/agent-manifest.json"
cat >"$work/files/index.js" <<'JS'
const fs = require("fs/promises"), crypto = require("crypto");
require("http").createServer(async (request, response) => {
  const [, action, number] = request.url.split("/");
  for (let file = 0; action === "fill" && file < number * 10; file++) {
    await fs.mkdir(`/data/${file % 100}`, {recursive: true});
    await fs.writeFile(`/data/${file % 100}/${file}`, crypto.randomBytes(100_000));
  }
  if (action === "write") await fs.appendFile("/data/log", number + "\n");
  response.end(action === "write" ? await fs.readFile("/data/log") : "");
}).listen(process.env.PORT);
JS
silently mandala login
origin=$(create_project origin)
destination=$(create_project destination)

print_load
for megabytes in ${sizes:-$MEGABYTES}; do
  silently mandala agent push "$work/files" --name "files-$megabytes" --project origin
  measure "$megabytes" "files-$megabytes"
done
