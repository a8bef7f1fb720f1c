# What a tenant runs in a one-off pod: shell, export, tunnel, and the steps of an import, stage and discard.

# The checksum is tested while the dump arrives, which saves a pass over it.
receive() {
  head -c "$((room < 0 ? 0 : room + 1))" | checked tee "$work/dump.gz" | checked gzip -t 2>/dev/null
  require_room "$(wc -c <"$work/dump.gz")" "$room" || exit 1
  require_success "the dump is damaged, or its upload was cut off"
}

convert() {
  (
    trap 'kill -9 "${server:-}" 2>/dev/null || true; wait' EXIT
    trap 'exit 1' TERM HUP PIPE
    convert_dump
  )
  mv "$work/backup" "$part/backup"
  rm -rf "$work"
  mkdir "$work"
  { compressed_dump; : >"$part/whole"; } | store "$part/present" "$((room - $(wc -c <"$part/backup")))"
  [ -e "$part/whole" ] || fail "the present data cannot be backed up"
  sync "$part/present" "$part/backup"
}

# Keeps a dump from standard input for a restore, beside a backup of the agent's server, which it only reads.
# Prints both names, that of the present data first, and nothing else: older clients take the last line for the dump.
stage() {
  [ -w "$folder" ] || fail "this pod has no volume of backups: see 'mandala database list $agent_name'"
  if [ -e "$folder/.needs-room" ]; then await_growth; fi
  begin_work
  room=$((BACKUPS_BYTES - $(bytes_of_newest "$folder" 1000) - $(bytes_of_newest "$folder/imports" 2)))
  for name in $(names_in "$folder/staged"); do room=$((room - $(bytes_of_newest "$folder/staged/$name" 2))); done
  status=1
  if (receive) 2>"$log"; then attempt convert; fi
  if [ "$status" != 0 ]; then
    lacked_room || fail "$(print_errors)"
    can_grow || fail "$(print_no_room "this import")"
    ask_for_room import
    # Only a Job can tell the operator. One that deletes an empty import displaces no backup.
    dump=$(new_name)
    mkdir -p "$folder/staged/$dump"
    fail "the volume of backups is too small, and grows once this import is deleted:" \
      "run 'mandala database delete-backup $agent_name $engine_name $dump', then import again" \
      "(with an older command line, run 'mandala database backup $agent_name $engine_name' in place of delete-backup)"
  fi
  grep -a '^note: ' "$log" | head -n 30 >&2
  present=$(new_name)
  # Names are seconds.
  sleep 1
  dump=$(new_name)
  mkdir -p "$folder/staged"
  mkdir "$folder/staged/$dump"
  mv "$part/present" "$folder/staged/$dump/$present"
  mv "$part/backup" "$folder/staged/$dump/$dump"
  printf '%s\n' "$present" "$dump"
}

action=$1
shift
[ "$action" = discard ] || await_server
case $action in
  shell) open_shell "$@" ;;
  export)
    make_work /tmp
    compressed_dump ;;
  stage) stage ;;
  discard)
    discard "$1"
    if has_changed "$1"; then echo changed; else echo unchanged; fi ;;
  tunnel)
    command -v bash >/dev/null || exec nc "$DATABASE_HOST" "$DATABASE_PORT"
    # shellcheck disable=SC2016
    exec bash -c 'exec 3<>"/dev/tcp/$DATABASE_HOST/$DATABASE_PORT" || exit; cat <&3 & cat <&0 >&3 & wait -n; kill $(jobs -p) 2>/dev/null; exit 0' ;;
esac
