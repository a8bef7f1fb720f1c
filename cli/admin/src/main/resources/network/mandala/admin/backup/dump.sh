# "dump ENGINE" prints a compressed dump of a running database. The operator's ENGINE-import.sh reads it.
# shellcheck shell=sh
umask 077

dump_mysql() {
  printf '[client]\nhost=%s\nuser=%s\npassword=%s\n' "$DATABASE_HOST" "$DATABASE_USER" "$DATABASE_PASSWORD" >/tmp/client.cnf
  # Only InnoDB has snapshots. With other tables, writers wait for the dump.
  method=$(mysql --defaults-file=/tmp/client.cnf --connect-timeout=20 --skip-column-names "$DATABASE_NAME" --execute \
    "SELECT IF(COUNT(*), '--lock-tables', '--single-transaction') FROM information_schema.tables WHERE table_schema = DATABASE() AND engine <> 'InnoDB'") &&
    mysqldump --defaults-file=/tmp/client.cnf "$method" --no-tablespaces --set-gtid-purged=OFF --routines --triggers --events --hex-blob \
      --max-allowed-packet=1G --databases "$DATABASE_NAME"
}

dump_postgres() {
  PGPASSWORD=$DATABASE_PASSWORD PGCONNECT_TIMEOUT=20 pg_dumpall --host="$DATABASE_HOST" --username="$DATABASE_USER"
}

dump_redis() {
  REDISCLI_AUTH=$DATABASE_PASSWORD redis-cli -h "$DATABASE_HOST" --rdb /tmp/dump.rdb >&2 && redis-check-rdb /tmp/dump.rdb >/dev/null && cat /tmp/dump.rdb
}

dump_mongo() {
  if command -v mongod >/dev/null; then
    printf 'password: %s\n' "$DATABASE_PASSWORD" >/tmp/tools.yaml
    mongodump --config=/tmp/tools.yaml --host="$DATABASE_HOST" --username="$DATABASE_USER" --authenticationDatabase=admin --archive --numParallelCollections=1
    return
  fi
  mkdir -p /tmp/files
  for file in /volume/ferretdb/*.sqlite; do
    [ "${file##*/}" = admin.sqlite ] || sqlite3 "$file" ".timeout 60000" ".backup '/tmp/files/${file##*/}'" || return
  done
  tar -cf - -C /tmp/files .
}

# A pipe has the exit code of its last command only.
dump() {
  rm -f /tmp/whole
  { "dump_$1" && touch /tmp/whole; } | gzip -1 && [ -f /tmp/whole ]
}
