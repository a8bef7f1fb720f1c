# Checks in scripts, with one line for each, as ./mandala test counts them. Sourced, not run.
# shellcheck shell=bash
checks=0 failed=0

check() { # title, command...
  local title=$1 output; shift
  checks=$((checks + 1)) output=$(mktemp)
  if "$@" >"$output" 2>&1; then echo "ok $checks - $title"; else
    failed=$((failed + 1)); echo "not ok $checks - $title"; sed 's/^/    /' "$output"
  fi
  rm "$output"
}

# A check that the later ones depend on: if it fails, the script ends.
require() { local before=$failed; check "$@"; [ "$failed" = "$before" ] || { end_checks; exit 1; }; }

refuses() { # sentence, command...
  local sentence=$1 said; shift
  if said=$("$@" 2>&1); then echo "it did not fail: $said"; return 1; fi
  echo "$said"; grep -q -- "$sentence" <<<"$said"
}

end_checks() { echo "$checks checks, $failed failed"; [ "$failed" = 0 ]; }
