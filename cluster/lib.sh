# What the scripts of the local cluster share: where things are, and how they speak. Sourced, not run.
# shellcheck shell=bash
LIB=$(dirname "${BASH_SOURCE[0]}")
CACHE=${MANDALA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mandala}
BIN=$CACHE/bin # programs, as programs.sh gets them
STATE=${MANDALA_STATE:-/var/lib/mandala-cluster}

# The steps of one command share their reports of progress. The file PROGRESS_FILE is the last report, and PROGRESS_FILE.PID the title of each step that runs.
report_steps_as() { export MANDALA_COMMAND_PID=$1; PROGRESS_FILE=$CACHE/logs/.steps-$1; } # process ID
report_steps_as "${MANDALA_COMMAND_PID:-$$}"

die() { printf 'mandala: %s\n' "$*" >&2; exit 1; }
say() { printf '[%s] %s\n' "$(date +%H:%M:%S)" "$*" >&2; }

need_free_space() { # folder, GiB, what for
  local free; free=$(df --output=avail -k "$1" | tail -1)
  [ "$free" -ge $(($2 * 1024 * 1024)) ] || die "the disk under $1 is full: $2 GiB are needed $3, $((free / 1024 / 1024)) GiB are free"
}

# One line for all steps of the command. It comes about twice a minute, however many steps ask for it.
say_what_is_left() (
  exec 7>>"$PROGRESS_FILE"; flock 7
  age=$(($(date +%s) - $(stat -c %Y "$PROGRESS_FILE")))
  if [ -s "$PROGRESS_FILE" ] && [ "$age" -lt 24 ]; then return; fi
  left=$(cat "$PROGRESS_FILE".* 2>/dev/null | sort | paste -sd';' | sed 's/;/; /g') || true
  echo "$left" >"$PROGRESS_FILE"
  say "... left: $left${MANDALA_LATER_STEPS:+; then $MANDALA_LATER_STEPS}"
)

# Runs a command and says what it did and how long it took, in one line. Until then, say_what_is_left lists it.
# The command's own output goes to a log; when it fails, the reason is the sentence that it ended with.
with_progress() { # title, command...
  local title=$1 log started ticker status=0 reason step=$PROGRESS_FILE.$BASHPID; shift
  mkdir -p "$CACHE/logs"; log=$(mktemp "$CACHE/logs/XXXXXX.log"); started=$SECONDS
  echo "${title%, once}" >"$step"
  # The last sleep outlives the command. It must hold no lock, and no pipe whose end somebody waits for.
  (sleep 20 >/dev/null 2>&1; while sleep 5 >/dev/null 2>&1; do kill -0 "${step##*.}" 2>/dev/null || break; say_what_is_left; done) 8>&- 9>&- & ticker=$!
  # Not "|| status": that would switch -e off inside. Steps within this one report to its log.
  set +e; (set -e; report_steps_as "$BASHPID"; "$@") >"$log" 2>&1; status=$?; set -e
  kill "$ticker" 2>/dev/null || true; wait "$ticker" 2>/dev/null || true
  rm -f "$step"; compgen -G "$PROGRESS_FILE.*" >/dev/null || rm -f "$PROGRESS_FILE"
  if [ "$status" -ne 0 ]; then
    reason=$(grep '^mandala: ' "$log" | tail -1 || true)
    [ -n "$reason" ] || reason=$(sed -n 's/.*\[ERROR] *//p' "$log" | grep -v '^COMPILATION ERROR' | head -1 || true) # Maven's first one says why
    [ -n "$reason" ] || reason=$(grep -v '^\s*$' "$log" | tail -1 || true)
    die "$title failed: ${reason#mandala: } (the whole log is $log)"
  fi
  rm -f "$log"; say "$title: $((SECONDS - started)) s"
}

# A bar for each download of packages that goes on: conda.sh puts them into such folders.
show_downloads() {
  local folder name total loaded filled bar
  for folder in "$CACHE"/.packages-*; do
    name=${folder##*/.packages-}; name=${name%-*}
    total=$(awk '!/^#/ {sum += $6} END {print sum + 0}' "$LIB/packages/$name.lock" 2>/dev/null) || continue
    loaded=$(find "$folder" -type f \( -name '*.conda*' -o -name '*.tar.bz2*' \) -printf '%s\n' 2>/dev/null | awk '{sum += $1} END {print sum + 0}')
    [ "$total" -gt 0 ] && [ "$loaded" -lt "$total" ] || continue
    filled=$((loaded * 10 / total)) bar="##########----------"
    printf ', %s [%s] %d of %d MB' "$name" "${bar:10-filled:10}" $((loaded / 1000000)) $((total / 1000000))
  done
}

# Begins in the background what is needed later. Whoever needs it runs the same command, which waits for the first one, and tells why it
# failed if it did.
begin() { "$@" 2> >(without_failure) & }

without_failure() { grep -v --line-buffered '^mandala: ' >&2; }

# One start or stop at a time on this machine, whichever checkout it comes from. Whoever stops the cluster removes the lock's
# file, so who waited for it looks whether the file is still the one that it has locked.
take_lock() {
  local owner
  while :; do
    exec 9>>"$LOCK"
    if ! flock -n 9; then
      owner=$(cat "$LOCK" 2>/dev/null || true)
      say "waiting for another start or stop of the cluster (${owner:-of this moment})"
      flock -w 1800 9 || die "another start or stop of the cluster (${owner:-unknown}) has gone on for half an hour"
    fi
    [ "$(stat -L -c %i /proc/self/fd/9)" != "$(stat -c %i "$LOCK" 2>/dev/null)" ] || break
  done
  echo "$(basename "$0"), pid $$, of $HERE" >"$LOCK"
}
