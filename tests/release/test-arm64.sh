#!/usr/bin/env bash
# Packages the command line for arm64 Linux, and tries it under emulation. Prints one line per check.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
for part in cluster/lib tests/cluster/checks; do
  # shellcheck source=/dev/null
  . "$CHECKOUT/$part.sh"
done
EMULATE=$CHECKOUT/tests/release/arm64.sh
WORK=$(mktemp -d)
trap 'rm -rf "$WORK"' EXIT

link_runtime() {
  # shellcheck disable=SC2016
  "$EMULATE" sh -c '"$0" "$ARM64_JDK" "$1"' "$CHECKOUT/dev/package/runtime.sh" "$WORK/runtime" &&
    mkdir "$WORK/runtimes" && tar -czf "$WORK/runtimes/linux-arm64.tar.gz" -C "$WORK" runtime
}

# This machine would also run a program for x86_64.
holds_only_arm64_programs() {
  mkdir "$WORK/unpacked" && tar -xzf "$CHECKOUT"/target/dist/mandala-cli-*-linux-arm64.tar.gz -C "$WORK/unpacked" || return
  find "$WORK/unpacked" -type f -exec od -An -v -tx1 -w20 -N20 {} \; | awk '$1 $2 $3 $4 == "7f454c46" {print $19}' | sort -u | diff <(echo b7) -
}

require "the Java runtime is linked on arm64" link_runtime
require "the command line is packaged with it" "$CHECKOUT/mandala" package --cli-only --runtimes "$WORK/runtimes"
check "the archive holds only programs for arm64" holds_only_arm64_programs
check "it works from the archive and the installer" "$EMULATE" "$CHECKOUT/tests/release/try-command-line.sh" linux-arm64
end_checks
