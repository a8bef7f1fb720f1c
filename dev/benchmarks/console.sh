#!/usr/bin/env bash
# Measures frames while the console scrolls long lists, beside the same rows all drawn. Needs Chromium, and no cluster.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
CONSOLE_FILES=$("$CHECKOUT/dev/images/console.sh") PROJECT=benchmark exec "$CHECKOUT/services/console/test.sh"
