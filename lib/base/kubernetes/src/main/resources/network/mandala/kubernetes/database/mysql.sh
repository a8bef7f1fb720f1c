# What all MySQL scripts begin with: the one dump and the one load. Neither has more rights than the agent's user, who owns one database.

# A restore loads into the first of these databases, and tries with the second whether its tables can be moved.
# It loads as a user who has only the first, so that no statement of a dump reaches the present data.
loaded=mandalaloaded moved=mandalamoved load_user=mandalaloader
address=--host=$DATABASE_HOST

client() {
  MYSQL_PWD=$DATABASE_PASSWORD mysql --no-defaults --connect-timeout=20 "$address" --user="$DATABASE_USER" --default-character-set=utf8mb4 \
    --binary-mode --comments --max-allowed-packet=1G --skip-column-names "$@"
}
# Not every dump sets these itself. Older servers allowed zero dates, and foreign keys to keys that are not unique.
loader() {
  client --init-command="SET foreign_key_checks = 0, sql_mode = 'STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO'
    /*!80400 , restrict_fk_on_non_standard_key = OFF */" "$@"
}
query() { client --raw --execute "$1" "$DATABASE_NAME"; }
of_tables="FROM information_schema.tables WHERE table_schema = DATABASE()"
quoted() { echo "CONCAT('\`', REPLACE($1, '\`', '\`\`'), '\`')"; } # SQL for the name in this column, in backticks

# Earlier releases give an installation's dump to the client, as root in an empty server. So that one creates its database, and keeps
# its definers: root would otherwise own the tenant's routines.
dump_server() {
  [ -z "${for_installation:-}" ] || cat <<SQL
CREATE DATABASE \`$DATABASE_NAME\`;
USE \`$DATABASE_NAME\`;
/*!80400 SET restrict_fk_on_non_standard_key = OFF */;
SQL
  dump_database "$(query 'SELECT @@collation_database')"
}

dump_database() { # its collation, options of mysqldump...
  [ -n "$1" ] || fail "MySQL does not answer"
  echo "ALTER DATABASE COLLATE $1;"
  # Only InnoDB has snapshots. With other tables, writers wait for the dump.
  method=$(query "SELECT IF(COUNT(*), '--lock-tables', '--single-transaction') $of_tables AND engine <> 'InnoDB'")
  # A view of something that was dropped would end the dump, and no server could create it.
  query "SELECT table_name $of_tables AND table_type = 'VIEW' AND table_comment <> 'VIEW'" >"$work/views"
  shift
  while IFS= read -r view; do
    set -- "$@" "--ignore-table=$DATABASE_NAME.$view"
    printf '%s\n' "-- Left out: the view $view, which refers to something that does not exist" | tee -a "$work/left-out"
  done <"$work/views"
  [ ! -s "$work/views" ] || sed 's/^-- Left/note: left/' "$work/left-out" >&2
  # From 9.7 on, it complains that this user may not read the server's masking policies. Older ones would complain of the option.
  if mysqldump --no-defaults --help | grep -q -e --masking-policies; then set -- "$@" --skip-masking-policies; fi
  # Not --hex-blob: loading a large row would need twice the memory.
  MYSQL_PWD=$DATABASE_PASSWORD checked mysqldump --no-defaults "$address" --user="$DATABASE_USER" "$method" --no-tablespaces \
    --set-gtid-purged=OFF --routines --triggers --events --column-statistics --max-allowed-packet=1G "$@" "$DATABASE_NAME" |
    checked rewrite "$DATABASE_NAME"
  require_success "the dump is incomplete"
}

# Loads a gzip file into an empty database. Leaves in $work/programs what must be created again once the tables are in the agent's
# database, and in $work/warnings what the server says about values that it has changed.
load_dump() { # file, database
  checked gzip -dc "$1" | checked rewrite "$2" "$work/programs" | checked buffer | checked buffer | checked loader --show-warnings "$2" |
    LC_ALL=C awk '/^Warning \(Code (1101|1264|1265|1266|1286|1366|1406)\)/ && seen[$3 $5]++ < 3' >"$work/warnings"
  [ ! -s "$work/refusal" ] || fail "$(cat "$work/refusal")"
  [ ! -e "$failed" ]
}
# The client reads nothing while the server runs a statement of a megabyte. One buffer fills meanwhile, and the other feeds the client.
buffer() { dd bs=2M iflag=fullblock status=none; }
note_warnings() { sed 's/^[^:]*:/note: MySQL has changed something while loading:/' "$work/warnings" >&2; }

# What every server gets from root. MySQL 9.6 has moved MD5() and SHA1() to a component; the handler is for servers that have it
# already, or do not know it. An init file ends at its first error, and knows only this other delimiter.
setup_sql() {
  cat <<SQL
CREATE DATABASE IF NOT EXISTS \`$DATABASE_NAME\`;
DROP DATABASE IF EXISTS $loaded;
DROP DATABASE IF EXISTS $moved;
CREATE USER IF NOT EXISTS '$DATABASE_USER'@'%';
ALTER USER '$DATABASE_USER'@'%' IDENTIFIED BY '$DATABASE_PASSWORD' ACCOUNT UNLOCK;
GRANT ALL ON \`$DATABASE_NAME\`.* TO '$DATABASE_USER'@'%';
GRANT ALL ON $loaded.* TO '$DATABASE_USER'@'%';
GRANT ALL ON $moved.* TO '$DATABASE_USER'@'%';
CREATE USER IF NOT EXISTS $load_user@'%';
ALTER USER $load_user@'%' IDENTIFIED BY '$DATABASE_PASSWORD';
GRANT ALL ON $loaded.* TO $load_user@'%';
DROP PROCEDURE IF EXISTS mysql.install_hashes;
DELIMITER \$\$
CREATE PROCEDURE mysql.install_hashes() BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; INSTALL COMPONENT 'file://component_classic_hashing'; END\$\$
DELIMITER ;
CALL mysql.install_hashes();
DROP PROCEDURE mysql.install_hashes;
SQL
}

# Copies SQL, and changes what ties it to another server. With a file for programs it is part of a load, and prints notes.
rewrite() { # database, [file for programs]
  LC_ALL=C awk -v target="$1" -v final="$DATABASE_NAME" -v programs="${2:-}" -v work="$work" -v keeps_definers="${for_installation:-}" \
    "$(tokenizer; statement_rules; table_rules)"
}
