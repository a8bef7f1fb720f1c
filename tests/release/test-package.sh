#!/usr/bin/env bash
# Proves that the package is signed, lists what it contains, and starts the local cluster with the demo. It replaces the local cluster.
# Usage: tests/release/test-package.sh          prints one line per check; exit code 0 when all hold.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/installation.sh"

is_signed() (cd "$DIST" && sha256sum --check SHA256SUMS && openssl dgst -sha256 -verify "$WORK/release.pub" -signature SHA256SUMS.sig SHA256SUMS)

require "the package is built" build_package
check "its checksums and signature hold" is_signed
check "it lists its libraries" grep -q 'pkg:maven/io.fabric8/kubernetes-client@' "$DIST"/*.cdx.json
check "and its Debian, Go and npm packages" jq -e '[.components[].name] | contains(["libc6", "github.com/libp2p/go-libp2p", "preact"])' "$DIST"/*-system.cdx.json
check "its chart passes Helm's linter" package/tools/helm lint "$DIST"/mandala-chart-*.tgz --set domain=example.com --kube-version 1.31.0
check "both Linux archives have p2p" test -x cli/tools/p2p -a -x package/tools/p2p
check "its command line needs no JDK" env JAVA_HOME=/nonexistent cli/mandala agent plan package/examples/hello-python
require "it starts the local cluster" mandala up --cluster local --no-demo
require "it runs the sample agent and model" mandala up
check "a tenant gets an agent with MySQL, a spore, a job and a key" create_tenant package/examples
end_checks
