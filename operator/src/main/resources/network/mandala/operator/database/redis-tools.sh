set -eu
umask 077
export REDISCLI_AUTH="$DATABASE_PASSWORD"

open_shell() { exec redis-cli -h "$DATABASE_HOST" "$@"; }

# Only a file gets the snapshot without the end mark of replication.
dump_server() { redis-cli -h "$DATABASE_HOST" --rdb /tmp/dump.rdb >/dev/null && cat /tmp/dump.rdb; }

convert_dump() {
  gzip -dc "$work/dump.gz" >"$work/dump.rdb"
  redis-check-rdb "$work/dump.rdb" >/dev/null 2>&1 || fail "this is not a whole RDB file that this version of Redis can read"
  mv "$work/dump.gz" "$work/backup"
}
