#!/usr/bin/env bash
# Signs the published MCP clients in through Chromium, and runs MCP's conformance suite. Needs ./mandala up, and Python with venv.
# Usage: tests/assistants/test.sh [PLAYWRIGHT OPTION...]      Prints one line per check.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
HERE=$CHECKOUT/cluster
for part in lib conda settings; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
find_npm
cd "$CHECKOUT/tests/assistants"
if ! sha256sum --check --status target/installed 2>/dev/null; then
  npm ci --ignore-scripts --no-audit >&2
  python3 -c 'import ensurepip' 2>/dev/null || "$HERE/packages.sh" python3-venv >&2
  python3 -m venv --clear target/python
  target/python/bin/pip install --quiet --no-compile --requirement requirements.txt >&2
  sha256sum package-lock.json requirements.txt >target/installed
fi
PROJECT=assistants BRIDGE_URL=http://localhost:$BRIDGE_PORT "$CHECKOUT/services/console/test.sh" "$@"
