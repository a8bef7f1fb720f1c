#!/usr/bin/env bash
# Lints the Go programs that .ci/lint leaves out because their libraries take minutes to compile. Prints one line per check.
set -euo pipefail
# shellcheck source=../../.ci/linters.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../.ci/linters.sh"
# Nothing runs the compiled libraries, so they are not optimized.
export GOGC=400 GOFLAGS="$GOFLAGS '-gcflags=all=-N -l -dwarf=false'"
# The path is fixed because Go's cache knows a replaced module by its path.
COPIES=$CHECKOUT/target/lint/go
rm -rf "$COPIES"

programs=$(go_programs)
for program in $programs; do
  compiles_slowly "$program" || continue
  sources=$(with_overlay "$CHECKOUT/$program" "$COPIES/$program")
  lint_go "$program" "$sources"
done
rm -rf "$COPIES"
end_checks
