#!/usr/bin/env bash
# Measures time and memory of mandala database import and export through the bridge, beside mysql and mysqldump through kubectl exec.
# With "postgres" it measures the compression, checks and load of an import beside psql, and needs root but no cluster.
# Usage: dev/benchmarks/dump.sh [postgres] [MEGABYTES...]      default: 100 1000
# MySQL needs the cluster of ./mandala up, and python3. Makes a project of its own, and deletes it. Asserts no time.
# An import is slower than the load alone, because it first uploads the dump and backs up the present data.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
MEGABYTES="100 1000" sizes=$*
smallest MEGABYTES=1
if [ "${1:-}" = postgres ]; then
  sizes=${*:2}
  "$CHECKOUT/cluster/service-images.sh" postgres
  print_load
  for megabytes in ${sizes:-$MEGABYTES}; do
    run_junit operator operator.database.PostgresImportBenchmark -Dmegabytes="$megabytes"
  done
  exit
fi
eval "$("$CHECKOUT/mandala" env)"
REMOTE=--remote=http://localhost:7777
work=$(mktemp -d "${TMPDIR:-/tmp}/mandala-dump-XXXXXX")
export XDG_CONFIG_HOME=$work MANDALA_PROJECT=dump
trap '"$CHECKOUT/mandala" project delete dump $REMOTE --yes >/dev/null 2>&1; rm -rf "$work"' EXIT

measure() { # what, command...
  python3 -c '
import resource, subprocess, sys, time
start = time.time()
subprocess.run(sys.argv[2:], check=True, stdout=subprocess.DEVNULL)
print(f"{sys.argv[1]}: {time.time() - start:.0f} s, {resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10} MiB")' "$@"
}

"$CHECKOUT/mandala" login $REMOTE >/dev/null
id=$("$CHECKOUT/mandala" project create dump $REMOTE -o json | python3 -c 'import json, sys; print(json.load(sys.stdin)["metadata"]["name"])')
cp -r "$CHECKOUT/examples/hello-node" "$work/shop"
echo '{"schema": "mandala-agent", "name": "shop", "agent": {}, "databases": {"mysql": true}}' >"$work/shop/agent-manifest.json"
"$CHECKOUT/mandala" agent push "$work/shop" $REMOTE >/dev/null
server=(kubectl -n "mandala-project-$id" exec -i shop-mysql-0 --)

print_load
for megabytes in ${sizes:-$MEGABYTES}; do
  # Rows of 1 kB, a fifth of it random.
  python3 - "$megabytes" >"$work/in.sql" <<'PYTHON'
import random, sys
random.seed(1)
print("DROP TABLE IF EXISTS notes; CREATE TABLE notes (id int PRIMARY KEY, text text);")
for batch in range(int(sys.argv[1])):
    print("INSERT INTO notes VALUES " + ",".join(f"({batch * 1000 + row},'{random.randbytes(100).hex() * 5}')" for row in range(1000)) + ";")
PYTHON
  measure "$megabytes MB, import" "$CHECKOUT/mandala" database import shop mysql "$work/in.sql" $REMOTE --yes
  measure "$megabytes MB, export" "$CHECKOUT/mandala" database export shop mysql "$work/out.sql" $REMOTE
  wc -c "$work/in.sql" "$work/out.sql"
  for pod in $(kubectl -n mandala-system get pods -l app.kubernetes.io/component=bridge -o name); do
    echo "$pod: $(kubectl -n mandala-system exec "$pod" -- grep VmHWM /proc/1/status)"
  done
  measure "$megabytes MB, mysql" "${server[@]}" mysql --defaults-file=/tmp/client.cnf agent <"$work/in.sql"
  measure "$megabytes MB, mysqldump" "${server[@]}" mysqldump --defaults-file=/tmp/client.cnf --no-tablespaces --set-gtid-purged=OFF agent </dev/null
done
