# Restores the backup $COPY, or loads the dump of an import that was staged under this name.
print_failure_of_restore() {
  print_errors
  if is_disk_full; then print_no_room "this restore"; fi
  has_changed "$COPY" || echo "Nothing was changed."
}

find_copy
if grep -qsx backup "$folder/.needs-room"; then await_growth; fi
begin_work
await_server
attempt restore_copy
cat "$log" >&2
if [ "$status" != 0 ]; then
  print_failure_of_restore >/dev/termination-log
  if is_disk_full && can_grow; then ask_for_room backup; exit 1; fi
  if has_changed "$COPY" || ! server_listens; then exit 1; fi
  staged=$(names_in "$folder/staged/$COPY" | tr '\n' ' ')
  discard "$COPY"
  [ -z "$staged" ] || { echo "$staged"; print_errors; } >"$folder/.failed-import" || true
  exit "$final_failure"
fi
if [ -d "$folder/staged/$COPY" ]; then
  keep_staged "$COPY"
  keep_newest "$folder/imports" 4
fi
for changed in "$folder"/.changed-*; do
  # The import that this restore has undone.
  discard "${changed##*/.changed-}"
  rm -f "$changed"
done
echo "restored $COPY"
report "$COPY"
