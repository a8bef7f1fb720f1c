#!/usr/bin/env bash
# Measures mandala agent push of small programs with dependencies, each in a new project; then the same push again, and the deletion.
# Needs the cluster of ./mandala up. RUNS=3 by default. Asserts nothing.
# The first run on a new cluster is slower, so report it apart. About a third of the build pod's time passes between its steps: they are
# init containers, and the kubelet looks once a second whether one has ended.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest RUNS=1
MANDALA=$CHECKOUT/mandala
work=$(mktemp -d) project=""
trap '[ -z "$project" ] || "$MANDALA" project delete "$project" >/dev/null; rm -rf "$work"' EXIT

mkdir "$work"/{node,python}
echo '{"dependencies": {"ms": "2.1.3"}}' >"$work/node/package.json"
echo 'require("node:http").createServer((_, answer) => answer.end(require("ms")(1000))).listen(process.env.PORT)' >"$work/node/index.js"
printf 'fastapi==0.115.6\nuvicorn==0.34.0\n' >"$work/python/requirements.txt"
printf 'from fastapi import FastAPI\napp = FastAPI()\n@app.get("/")\ndef hello() -> str:\n    return "hello"\n' >"$work/python/main.py"

measure() { # what, arguments of mandala...
  local started=$EPOCHREALTIME
  silently "$MANDALA" "${@:2}"
  awk -v what="$1" -v a="$started" -v b="$EPOCHREALTIME" 'BEGIN {printf "  %s %5.1f s", what, b - a}'
}

print_load
for run in $(seq "${RUNS:-3}"); do
  project=benchmark-push-$$-$run
  silently "$MANDALA" project create "$project"
  for language in node python; do
    printf '%-7s' "$language"
    measure "first push" agent push "$work/$language" --project "$project"
    measure again agent push "$work/$language" --project "$project"
    measure delete agent delete "$language" --project "$project"
    echo
  done
  silently "$MANDALA" project delete "$project"
  project=""
done
