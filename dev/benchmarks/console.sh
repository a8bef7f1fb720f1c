#!/usr/bin/env bash
# Measures frames while the console scrolls long lists, beside the same rows all drawn, and the time until a page opens. Needs Chromium, and no cluster.
# The API's answers are made up, and the log grows while it scrolls.
set -euo pipefail
# shellcheck source=dev/benchmarks/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
smallest FRAMES=2
CONSOLE_FILES=$("$CHECKOUT/dev/images/console.sh") PROJECT=benchmark exec "$CHECKOUT/services/console/test.sh"
