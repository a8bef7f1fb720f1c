#!/usr/bin/env bash
# Uses the console of the local cluster in Chromium and Firefox. Needs ./mandala up. Prints one line per check.
# Usage: services/console/test.sh [PLAYWRIGHT OPTION...]      With SCREENSHOTS=FOLDER, it also saves a picture of each screen.
# With RENEW_MANUAL=1, it takes the manual's pictures again. Each file of docs/screens/ has the name of a screen that a test inspects.
set -euo pipefail
CHECKOUT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
HERE=$CHECKOUT/cluster
for part in lib conda settings; do
  # shellcheck source=/dev/null
  . "$HERE/$part.sh"
done
find_npm
export KUBECONFIG=$KUBECONFIG_FILE CONSOLE_URL=http://console.localhost:$HTTP_PORT FORCE_COLOR=0
cd "$CHECKOUT/services/console"
./install.sh >&2
if [ "${PROJECT:-browser}" = browser ]; then
  mkdir -p target/wallet
  cp ../bridge/src/test/clients/{*wallet*.mjs,package*.json} target/wallet
  ./install.sh target/wallet >&2
fi
node_modules/.bin/playwright test --project="${PROJECT:-browser}" "$@"
