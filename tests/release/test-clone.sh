#!/usr/bin/env bash
# Proves the README's first commands in a clone of the last commit, outside this checkout. It replaces the local cluster.
# Usage: tests/release/test-clone.sh          prints one line per check; exit code 0 when all hold.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/installation.sh"
unset KUBECONFIG MANDALA_PROJECT

mandala() (cd clone && ./mandala "$@")

pushes_an_agent() {
  mandala agent push examples/hello-node --project demo --name my-first && eventually answers my-first.demo.localhost/ "Hello from"
}

require "the repository is cloned from its URL" git clone --quiet --depth 1 "file://$CHECKOUT" clone
require "the clone starts Mandala" mandala up
check "its sample agent answers" eventually answers hello.demo.localhost/ "Hello from"
check "a pushed agent answers" pushes_an_agent
check "the clone takes it down" mandala down
end_checks
