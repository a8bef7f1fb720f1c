# Checks in scripts, with one line for each, as ./mandala test counts them. Sourced, not run.
# shellcheck shell=bash
checks=0 failed=0

check() { # title, command...
  local title=$1 output check_started=$SECONDS check_status=0; shift
  output=$(mktemp)
  "$@" >"$output" 2>&1 || check_status=$?
  report_check "$title" "$check_status" $((SECONDS - check_started)) "$output"
  rm "$output"
}

report_check() { # title, exit code, seconds, file with the output
  checks=$((checks + 1))
  if [ "$2" = 0 ]; then echo "ok $checks - $1 # $3 s"; else
    failed=$((failed + 1)); echo "not ok $checks - $1 # $3 s"; sed 's/^/    /' "$4"
  fi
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
