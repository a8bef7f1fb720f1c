# Loads the backup beside the data, which stays as it is until that has succeeded. MySQL can move tables to another database, but not
# views, triggers, routines and events, and has no transactions for any of this. So the last step is short, but not atomic.
restore_copy() {
  kind=backup
  if [ "$copy" = "$folder/staged/$COPY/$COPY" ]; then kind=dump; else gzip -t "$copy" || fail "the backup is damaged"; fi
  drop="DROP DATABASE IF EXISTS $loaded; DROP DATABASE IF EXISTS $moved"
  trap 'client --execute "$drop" || true' EXIT
  client --execute "$drop; CREATE DATABASE $loaded; CREATE DATABASE $moved"
  (DATABASE_USER=$load_user load_beside)
  move_tables "$loaded" >"$work/move"
  loader "$moved" <"$work/move"
  move_tables "$moved" >"$work/move"

  exists=$(client --execute "SELECT COUNT(*) FROM information_schema.schemata WHERE schema_name = '$DATABASE_NAME'")
  if [ "$exists" = 0 ]; then changes_begin; else drop_database; fi
  client --execute "CREATE DATABASE \`$DATABASE_NAME\`"
  cat "$work/move" "$work/programs" | loader "$DATABASE_NAME"
}

load_beside() {
  load_dump "$copy" "$loaded" ||
    fail "MySQL cannot load this $kind beside the present data. If it lacks room or memory, raise databases.mysql.size or .memory with 'mandala agent set'"
  [ "$kind" = backup ] || (DATABASE_NAME=$loaded check_import)
  note_warnings
  [ "$copy" = "$folder/$COPY" ] || read_back_programs
}

# Another agent's open transaction would hold this up for a year. MySQL locks all tables before it drops the first, so the data is whole
# after a timeout (1205) or a deadlock (1213).
drop_database() {
  was_whole=true
  if has_changed "$COPY"; then was_whole=false; fi
  changes_begin
  error=$(query "SET lock_wait_timeout = 60; ALTER DATABASE READ ONLY = 0; DROP DATABASE \`$DATABASE_NAME\`" 2>&1) && return
  case $error in
    *'ERROR 1205 '* | *'ERROR 1213 '*)
      if "$was_whole"; then rm "$folder/.changed-$COPY"; fi
      fail "MySQL cannot replace the database, because another connection has kept a transaction or a lock open." \
        "Stop the other agents, shells and tunnels that use it, and try again." ;;
    *) fail "$error" ;;
  esac
}

# Prints SQL that moves all tables of a database into the current one, at once and without their triggers.
move_tables() {
  client --raw "$1" <<SQL
SET group_concat_max_len = 1000000000;
SELECT CONCAT('DROP TRIGGER $1.', $(quoted trigger_name), ';') FROM information_schema.triggers WHERE trigger_schema = DATABASE();
SELECT CONCAT('RENAME TABLE ', GROUP_CONCAT('$1.', $(quoted table_name), ' TO ', $(quoted table_name)), ';')
  $of_tables AND table_type = 'BASE TABLE' HAVING COUNT(*);
SQL
}

check_import() {
  # The server would keep such a text only up to its first wrong byte.
  if grep -a -m 1 'Incorrect string value' "$work/warnings" >&2; then
    fail "the dump has text that is not in the character set that it names. An editor may have saved it in another encoding"
  fi
  [ "$(query "SELECT COUNT(*) $of_tables")" != 0 ] || fail "the dump has no tables"
  note_zero_dates
}

# Only a backup is sure to create its views, triggers, routines and events again on the finished tables.
# Other dumps may need a table that they drop later, as phpMyAdmin's do for each view.
read_back_programs() {
  (DATABASE_NAME=$loaded dump_schema) >"$work/schema"
  rewrite "$loaded" "$work/programs" <"$work/schema" >/dev/null 2>&1 || fail "MySQL cannot read back what this dump has made"
}
dump_schema() { dump_database "$(likely_collation)" --no-data; }

note_zero_dates() {
  client --raw "$DATABASE_NAME" >"$work/dates" <<SQL
SELECT CONCAT('SELECT ', QUOTE(CONCAT(table_name, '.', column_name)), ' FROM DUAL WHERE ', column_default LIKE '0000-00-00%' IS TRUE,
  ' OR EXISTS (SELECT 1 FROM ', $(quoted table_name), ' WHERE CAST(', $(quoted column_name), ' AS CHAR) LIKE ''%-00%'');')
FROM information_schema.columns
WHERE table_schema = DATABASE() AND data_type IN ('date', 'datetime', 'timestamp')
  AND table_name IN (SELECT table_name $of_tables AND table_type = 'BASE TABLE')
ORDER BY table_name, column_name;
SQL
  columns=$(client "$DATABASE_NAME" <"$work/dates" | paste -s -d ' ' -)
  [ -z "$columns" ] || note "zero dates are kept, but a program that writes or compares them must set an sql_mode without NO_ZERO_DATE and NO_ZERO_IN_DATE: $columns"
}

# Most dumps do not name the collation of their database. The parameters of routines get it, and cannot be compared with columns that
# have another collation of utf8mb4.
likely_collation() {
  likely=$(query "SELECT table_collation $of_tables AND engine IS NOT NULL GROUP BY 1 ORDER BY COUNT(*) DESC, 1 LIMIT 1")
  if [ ! -e "$work/has-collation" ] && [ "${likely%%_*}" = utf8mb4 ]; then echo "$likely"; else query 'SELECT @@collation_database'; fi
}
