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

# Repeats a command until it succeeds. If it never does, prints what it said last.
within() { # seconds, command...
  local deadline=$((SECONDS + $1)) said; shift
  until said=$("$@" 2>&1); do
    [ "$SECONDS" -lt "$deadline" ] || { echo "$said"; return 1; }
    sleep 2
  done
}

refuses() { # sentence, command...
  local sentence=$1 said; shift
  if said=$("$@" 2>&1); then echo "it did not fail: $said"; return 1; fi
  echo "$said"; grep -q -- "$sentence" <<<"$said"
}

end_checks() { echo "$checks checks, $failed failed"; [ "$failed" = 0 ]; }
