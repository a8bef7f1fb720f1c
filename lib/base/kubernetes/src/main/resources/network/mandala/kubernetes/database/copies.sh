# The volume of backups. Each file is named by its time:
#   NAME              a backup; the newest $COPIES_KEPT stay
#   imports/NAME      the dump of an import, or the data before it; those of the last two imports stay
#   staged/NAME/      both files of an import that has not ended, which no list shows
#   .changed-NAME     the restore of NAME has begun to change the data
#   .failed-import    the names of the last import that failed and changed nothing, and below them its error
#   .needs-room       the volume was too small for a "backup" or an "import"
folder=/backups
agent_name=${DATABASE_HOST%-*} engine_name=${DATABASE_HOST##*-}
# The Job is not retried after this exit code.
final_failure=3

names_in() { ls -1 "$1" 2>/dev/null | grep -E '^[0-9]{8}T[0-9]{6}Z$' | sort -r; }
copies() { { names_in "$folder"; names_in "$folder/imports"; } | sort -r; }

# Prints nothing if there is no such file.
path_of() { # name
  for place in "$folder/$1" "$folder/imports/$1" "$folder"/staged/*/"$1"; do
    if [ -f "$place" ]; then echo "$place"; return; fi
  done
}

find_copy() {
  copy=$(path_of "$COPY")
  [ -z "$copy" ] || return 0
  # After a failed import, older clients restore the data from before it, and show only that restore's error.
  if head -n 1 "$folder/.failed-import" 2>/dev/null | grep -qw "$COPY"; then
    echo "Nothing was changed; the import failed with: $(tail -n +2 "$folder/.failed-import")" | tee /dev/termination-log >&2
    exit "$final_failure"
  fi
  names=$(copies | head -n 60 | tr '\n' ' ')
  echo "there is no copy $COPY; there are: ${names:-none}" >&2
  exit "$final_failure"
}

new_name() {
  while name=$(date -u +%Y%m%dT%H%M%SZ) && [ -n "$(path_of "$name")" ]; do sleep 1; done
  echo "$name"
}

keep_newest() { # folder, count, a name that stays in any case
  names_in "$1" | grep -vx "${3:-}" | tail -n "+$(($2 + 1))" | while read -r old; do rm -f "$1/$old"; done
}

bytes_of_newest() { # folder, count
  sum=0
  for name in $(names_in "$1" | awk -v count="$2" 'NR <= count'); do sum=$((sum + $(wc -c <"$1/$name"))); done
  echo "$sum"
}

changes_begin() { : >"/backups/.changed-$COPY"; }
has_changed() { [ -e "$folder/.changed-$1" ]; }

# Ends an import that has failed. The data from before it stays only if it is needed.
discard() { # name of its dump
  [ -d "$folder/staged/$1" ] || return 0
  rm -f "$folder/staged/$1/$1"
  if has_changed "$1"; then keep_staged "$1"; fi
  rm -rf "$folder/staged/$1"
}

keep_staged() { # name of the dump
  mkdir -p "$folder/imports"
  for name in $(names_in "$folder/staged/$1"); do mv "$folder/staged/$1/$name" "$folder/imports/$name"; done
  rmdir "$folder/staged/$1"
}

# A pod that is killed cannot clean up. One that works touches its folder.
remove_leftovers() {
  find "$folder" -maxdepth 1 \( -name '.part-work-*' -mmin +2 -o -name '.part-*' -mmin +180 \) -exec rm -rf {} +
  for name in $(names_in "$folder/staged"); do
    [ -z "$(find "$folder/staged/$name" -maxdepth 0 -mmin +1440)" ] || discard "$name"
  done
}

server_listens() {
  if command -v bash >/dev/null; then
    # shellcheck disable=SC2016
    timeout 5 bash -c ': <>"/dev/tcp/$DATABASE_HOST/$DATABASE_PORT"' 2>/dev/null
  elif command -v nc >/dev/null; then
    nc -z -w 5 "$DATABASE_HOST" "$DATABASE_PORT"
  fi
}

# The server's network policy refuses a new pod until the node has heard of its address. If the server stays away, the engine's client
# says why. A pod of tools runs several commands, and only its first one waits.
await_server() {
  [ ! -e /tmp/awaited ] || return 0
  deadline=$(($(date +%s) + 30))
  until server_listens || [ "$(date +%s)" -ge "$deadline" ]; do sleep 0.2; done
  : >/tmp/awaited
}

begin_work() {
  remove_leftovers
  make_work "$folder"
  while [ -d "$part" ] && touch -c "$part"; do sleep 10; done >/dev/null 2>&1 &
}

# Sets $status, and writes the standard error to $log. Only a shell that waits acts on a signal at once.
log=$(mktemp)
attempt() { # function
  ("$1") 2>"$log" &
  child=$!
  # The container ends with this shell, so the function must clean up first.
  trap 'kill "$child" 2>/dev/null || true; wait "$child" || true; exit 1' TERM
  status=0
  wait "$child" || status=$?
  trap 'exit 1' TERM
}
print_errors() { grep -av '^note: ' "$log" | tail -c 1400; }

# A folder of a node has no limit of its own.
store() { # file, most bytes
  head -c "$(($2 < 0 ? 0 : $2 + 1))" >"$1"
  require_room "$(wc -c <"$1")" "$2"
}
over_size=$(mktemp -u)
require_room() { # bytes, most bytes
  [ "$1" -gt "$2" ] || return 0
  : >"$over_size"
  return 1
}
lacked_room() { [ -e "$over_size" ] || grep -aq 'No space left on device' "$log" || is_disk_full; }
disk_kib() { df -Pk "$folder" | awk -v column="$1" 'NR == 2 { print $column }'; }
is_disk_full() { [ "$(disk_kib 4)" -lt 64 ]; }

# A file system takes some of its disk for itself.
can_grow() { [ ! -e "$over_size" ] && [ "$(disk_kib 2)" -lt "$((BACKUPS_BYTES / 1280))" ]; }

ask_for_room() { # backup or import
  rm -rf "$part"
  echo "$1" >"$folder/.needs-room"
}

# The operator has seen the request for room, and the storage takes a while.
await_growth() {
  waited=0
  while can_grow && [ "$waited" -lt 180 ]; do sleep 2; waited=$((waited + 2)); done
  rm -f "$folder/.needs-room"
}

print_no_room() { # what for
  echo "the volume of backups has no room for $1. Delete a backup with 'mandala database delete-backup $agent_name $engine_name NAME'," \
    "or make room with 'mandala agent set $agent_name databases.$engine_name.backup.size=$(((2 * BACKUPS_BYTES - 1) / 1073741824 + 1))Gi'."
  names_in "$folder/staged" | grep -vx "${COPY:-}" | while read -r dump; do
    bytes=$(bytes_of_newest "$folder/staged/$dump" 2)
    [ "$bytes" = 0 ] || echo "An import that has not ended holds $((bytes / 1048576 + 1))Mi. Unless it still runs, delete it with" \
      "'mandala database delete-backup $agent_name $engine_name $dump'."
  done | head -n 3
}

# The operator reads at most 4096 bytes.
report() { # name
  {
    printf 'done %s\n' "$1"
    if [ -e "$folder/.needs-room" ] && can_grow; then echo 'needs room'; fi
    copies | head -n 60 | while read -r name; do printf 'copy %s %s\n' "$name" "$(wc -c <"$(path_of "$name")")"; done
    grep -a '^note: ' "$log" | LC_ALL=C awk '
      (bytes += length($0) + 1) <= 1800 { print; next }
      { more++ }
      END { if (more) print "note: " more " more notes are in the log of the restore'\''s Job" }'
  } >/dev/termination-log
}
