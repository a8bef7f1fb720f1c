#!/usr/bin/env bash
# Measures eight turns of a chat with the published openai client: through the gateway and a runner, beside llama-server itself with the same file.
# Usage: dev/benchmarks/chat.sh [FILE.gguf]; without a file it makes SmolLM2-135M-Instruct. Needs Node.js, no cluster. Asserts nothing.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
model=${1:-$("$CHECKOUT/services/gateway/src/test/clients/model.sh" smol)}
model=$(realpath "$model")
cd "$CHECKOUT"
echo "load of the machine before: $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) cores"
# shellcheck disable=SC2086 # one word per option
mvn -q ${MAVEN_OPTIONS:-} -pl dev/benchmarks -am test -Dtest=ChatBenchmark -Dchat.model="$model" -Dsurefire.failIfNoSpecifiedTests=false
