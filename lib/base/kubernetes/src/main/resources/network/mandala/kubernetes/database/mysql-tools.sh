open_shell() { export MYSQL_PWD="$DATABASE_PASSWORD"; exec mysql --no-defaults --default-character-set=utf8mb4 --host="$DATABASE_HOST" --user="$DATABASE_USER" "$@" "$DATABASE_NAME"; }

# A restore loads beside the data, so a dump is loaded only there.
convert_dump() {
  refuse_other_formats
  gzip -dc "$work/dump.gz" | LC_ALL=C grep -aiqw create || fail "the dump has no tables"
  mv "$work/dump.gz" "$work/backup"
}

refuse_other_formats() {
  gzip -dc "$work/dump.gz" 2>/dev/null | head -c 2000 >"$work/head"
  case $(od -An -N4 -tx1 "$work/head" | tr -d ' ') in
    fffe* | feff*) fail "the dump is in UTF-16, as PowerShell's > writes it, which also damages text and binary values. Dump it again with --result-file=FILE" ;;
    504b0304 | 425a68* | fd377a58 | 28b52ffd | 1f8b*) fail "the dump is in an archive; unpack it, and import the SQL file" ;;
    6de29981) fail "this is a dump of MongoDB, not of MySQL" ;;
  esac
  [ "$(head -c 262 "$work/head" | tail -c 5 | tr -d '\0')" != ustar ] || fail "the dump is in an archive; unpack it, and import the SQL file"
  case $(tr -d '\0' <"$work/head") in
    *'-- MySQL dump'* | *'-- MariaDB dump'*) ;;
    PGDMP* | *'-- PostgreSQL database'*) fail "this is a dump of PostgreSQL, not of MySQL" ;;
    REDIS0*) fail "this is a dump of Redis, not of MySQL" ;;
    'SQLite format'* | PRAGMA*) fail "this is a database of SQLite, not a dump of MySQL" ;;
  esac
  if [ "$(wc -l <"$work/head")" = 0 ] && [ "$(tr -cd '\r' <"$work/head")" ]; then fail "the lines of the dump end with CR alone; save it with LF or CRLF"; fi
}
