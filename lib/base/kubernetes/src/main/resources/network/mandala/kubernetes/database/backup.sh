# Makes a backup, then deletes the oldest. With a smaller number to keep, the surplus goes first, which makes room.
keep_newest "$folder" "$COPIES_KEPT"
if grep -qsx backup "$folder/.needs-room"; then await_growth; fi
begin_work
await_server
room=$((BACKUPS_BYTES - $(bytes_of_newest "$folder" "$((COPIES_KEPT - 1))") - $(bytes_of_newest "$folder/imports" 1000)))

make_backup() {
  { compressed_dump; : >"$part/whole"; } | store "$part/backup" "$room"
  [ -e "$part/whole" ]
  sync "$part/backup" 2>/dev/null || sync
}

attempt make_backup
cat "$log" >&2
if [ "$status" != 0 ]; then
  lacked_room || exit 1
  print_no_room "this backup" | tee /dev/termination-log >&2
  can_grow || exit "$final_failure"
  ask_for_room backup
  exit 1
fi
made=$(new_name)
mv "$part/backup" "$folder/$made"
keep_newest "$folder" "$((COPIES_KEPT - 1))" "$made"
echo "made $made"
report "$made"
