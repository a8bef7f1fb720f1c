#!/usr/bin/env bash
# Checks the console's format, lint and types. Needs install.sh.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
PATH=$PWD/node_modules/.bin:$PATH
openapi-typescript ../../docs/reference/openapi.json --default-non-nullable=false --output target/schema.d.ts
tsc
eslint .
prettier --check src tests ./*.mjs ./*.ts
