#!/usr/bin/env bash
# Installs the console's packages with those for its checks, unless they are there. Needs npm.
# Usage: install.sh [FOLDER]      with a folder below this one, installs the packages of its lock file instead
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/${1:-}"
cmp -s package-lock.json node_modules/.installed || { npm ci --ignore-scripts --no-audit && cp package-lock.json node_modules/.installed; }
