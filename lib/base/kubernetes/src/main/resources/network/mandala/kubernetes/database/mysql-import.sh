# Turns the dump from an installation's backup into data files. An interrupted import begins again.
dump=/data/import.gz
[ -f "$dump" ] || exit 0
gzip -t "$dump"
make_work /tmp
new=/data/import
rm -rf "$new"

# This server has no network, and does not survive a crash.
set -- --no-defaults --datadir="$new" --tmpdir=/tmp --performance-schema=OFF --innodb-buffer-pool-size=64M --innodb-redo-log-capacity=8M \
  --innodb-doublewrite=OFF
fail_scratch() { # the reason, unless it is a full disk
  if grep -aqE 'No space left|error number 28|errno: 28|is full' /tmp/scratch.log; then fail "No space left on device"; fi
  fail "$1"
}
mysqld "$@" --initialize-insecure 2>/tmp/scratch.log || fail_scratch "$(tail -n 3 /tmp/scratch.log)"
{ echo 'ALTER INSTANCE DISABLE INNODB REDO_LOG;'; setup_sql; } >/tmp/scratch.sql
mysqld "$@" --init-file=/tmp/scratch.sql --socket=/tmp/scratch.sock --pid-file=/tmp/scratch.pid --skip-networking --mysqlx=OFF \
  --secure-file-priv=NULL --disable-log-bin --event-scheduler=OFF --max-allowed-packet=1G >/tmp/scratch.log 2>&1 &
server=$!
address=--socket=/tmp/scratch.sock
until query 'DO 1' 2>/dev/null; do
  kill -0 "$server" || fail_scratch "$(tail -n 3 /tmp/scratch.log)"
  sleep 0.5
done

load_dump "$dump" "$DATABASE_NAME" || fail_scratch "MySQL cannot load the dump"
note_warnings
mysql --no-defaults "$address" --user=root --execute 'ALTER INSTANCE ENABLE INNODB REDO_LOG; SHUTDOWN'
wait "$server"
sync
rm -rf /data/mysql
mv "$new" /data/mysql
rm "$dump"
sync
