#!/usr/bin/env bash
# Measures three chats of eight turns with the published openai client: through the gateway and a runner, beside llama-server itself with the same file.
# Usage: dev/benchmarks/chat.sh [FILE.gguf]; without a file it makes SmolLM2-135M-Instruct. Needs Node.js, no cluster. Asserts nothing.
# The gateway and the runner have just started, without their images' class cache. On two cores the model uses both, so it waits whenever Java
# compiles or passes a token on. That weighs less with a larger model.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest MODEL= PROPERTIES="-Dchat.tokens=4 -Dchat.chats=1" # An empty name is the test model.
model=${1:-${MODEL-$("$CHECKOUT/services/gateway/src/test/clients/model.sh" smol)}}
print_load
run_junit dev/benchmarks benchmarks.inference.ChatBenchmark -Dmodel="${model:+$(realpath "$model")}"
