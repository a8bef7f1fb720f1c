---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  annotations:
    mandala.network/retain: "true"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql-backups"
  namespace: "mandala-project-demo"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "2Gi"
---
apiVersion: "batch/v1"
kind: "CronJob"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql-copy"
  namespace: "mandala-project-demo"
spec:
  concurrencyPolicy: "Forbid"
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "database-job"
        mandala.network/database: "mysql"
        mandala.network/project: "demo"
    spec:
      activeDeadlineSeconds: 14400
      backoffLimit: 2
      podFailurePolicy:
        rules:
        - action: "FailJob"
          onExitCodes:
            operator: "In"
            values:
            - 3
      template:
        metadata:
          labels:
            app.kubernetes.io/managed-by: "mandala"
            mandala.network/agent: "hello"
            mandala.network/component: "database-job"
            mandala.network/database: "mysql"
            mandala.network/project: "demo"
        spec:
          activeDeadlineSeconds: 10800
          automountServiceAccountToken: false
          containers:
          - command:
            - "/bin/sh"
            - "-c"
            - |
              # What every script but the probe begins with. ENGINE.sh follows it. The files of an engine define these functions, which run under
              # "set -e" in a subshell, with $work as an empty folder that is deleted at the end:
              #   ENGINE.sh          dump_server   prints the whole server at $DATABASE_HOST uncompressed, and fails if that is not whole.
              #   ENGINE-restore.sh  restore_copy  loads the gzip file $copy into that server. It calls changes_begin before any step whose failure
              #                                    would leave the data neither old nor new. A failure before that is final, and nothing is undone.
              #   ENGINE-tools.sh    open_shell    runs the engine's client; it has no $work.
              #                      convert_dump  turns a tenant's $work/dump.gz into $work/backup, which restore_copy then loads. An engine that
              #                                    restores beside its data only checks and renames the file. The process $server is killed at the end.
              # Lines "note: ..." on the standard error of restore_copy and convert_dump tell the tenant what remains to do.
              set -eu
              umask 077
              # Only the pods that dump or restore MongoDB, and those of an installation's backup, have the server's volume beside the server.
              data_volume=/data

              fail() { echo "$*" >&2; exit 1; }
              note() { echo "note: $*" >&2; }

              # A pipe hides the failure of its first command, so that leaves a mark.
              failed=$(mktemp -u)
              checked() { "$@" || : >"$failed"; }
              require_success() { [ ! -e "$failed" ] || fail "$1"; }

              make_work() { # parent folder
                part=$(mktemp -d "$1/.part-work-XXXXXX")
                trap 'rm -rf "$part"' EXIT
                trap 'exit 1' TERM HUP PIPE
                work=$part/work
                mkdir "$work"
              }

              # Neither this nor dump_server may be called as a condition, where "set -e" is off.
              compressed_dump() {
                whole=$(mktemp -u)
                { (dump_server); : >"$whole"; } | gzip -1
                [ -e "$whole" ] || fail "the dump is incomplete"
                rm "$whole"
              }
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

              # Splits SQL as the client does. Token i of a statement is text[i], after the spaces and comments gap[i]; word[i] is its text in upper
              # case, or only its quote. Rows are copied as they come, without being kept. Every line keeps its number, for the server's errors.
              tokenizer() {
                cat <<'AWK'
              BEGIN { FS = "\n"; delimiter = ";"; escapes = 1 }
              # In a load beside the agent's database, that name means the loaded one.
              BEGIN { if (target != final) source[final] }
              NR == 1 { sub(/^\357\273\277/, ""); crlf = /\r$/ }
              {
                lost_cr = crlf && sub(/\r$/, "")
                size = length($0); at = 1; slow_until = 0
                if (count && closer == "" && /^(DELIMITER ;$|\/\*!50003 SET time_zone)/) end_after_comment()
                if (!count && !rows && !versioned && closer == "" && toupper(substr($0, 1, 80)) ~ /^[ \t]*DELIMITER[ \t]+[^ \t\r]/) {
                  split($0, parts, " "); delimiter = parts[2]; sub(/\r$/, "", delimiter)
                  print space "DELIMITER " delimiter; space = ""
                  if (programs) print "DELIMITER " delimiter >programs
                  next
                }
                while (at <= size) {
                  if (rows && copy_rows()) continue
                  if (closer == "") scan(); else scan_quoted()
                }
                if (count == 2 && word[1] == "USE" && closer == "") end_statement()
                if (lost_cr && closer != "" && closer != "*/")
                  note("the dump has Windows line endings, so CRLF inside its values became LF; to keep CRLF there, end the dump's first line with LF alone")
                if (closer == "") add_space("\n"); else add_quoted("\n")
              }
              END {
                if (refused) exit 1
                if (has_header) refuse("the dump is cut off: it lacks its last line, '-- Dump completed'")
                if (count || rows || versioned || closer != "") refuse("the dump is cut off, or is not SQL: its last statement does not end with " delimiter)
                if (has_saved) refuse("the dump is cut off: it lacks the last lines, which put back the settings that its first lines save")
                printf "%s", last[target] space
                if (programs) { print "COMMIT" delimiter; print last[final] >programs; if (close(programs)) exit 1 }
              }
              function refuse(reason) { print reason >(programs ? work "/refusal" : "/dev/stderr"); refused = 1; exit 1 }
              function note(remark) { if (programs && !noted[remark]++) print "note: " remark >"/dev/stderr" }
              function take(bytes) { at += bytes; return substr($0, at - bytes, bytes) }
              function newlines(sql) { gsub(/[^\n]+/, "", sql); return sql }

              function scan(  ahead, end) {
                ahead = substr($0, at, 200)
                end = index(ahead, delimiter)
                if (end == 1) { at += length(delimiter); end_statement() }
                else if (match(ahead, /^[ \t\r]+/)) add_space(take(RLENGTH))
                else if (ahead ~ /^(#|--([ \t\r]|$))/) add_space(read_comment(take(size)))
                # The server runs these comments, but for those with a version of MariaDB.
                else if (match(ahead, /^\/\*![0-9]*/) && ahead !~ /^...[19][0-9][0-9][0-9][0-9][0-9]/) { versioned = 1; add_space(take(RLENGTH)) }
                else if (versioned && ahead ~ /^\*\//) { versioned = 0; add_space(take(2)) }
                else if (ahead ~ /^\/\*/) { closer = "*/"; quoted = take(2) }
                else if (ahead ~ /^['"`]/) { closer = take(1); add_quoted(closer) }
                else if (!rows && word[count] == "AS" && match(ahead, /^[$][A-Za-z0-9_]*[$]/)) closer = quoted = take(RLENGTH)
                else if (match(ahead, /^[A-Za-z0-9_$@\200-\377]+/)) add_token(take(end && end <= RLENGTH ? end - 1 : RLENGTH))
                else add_token(take(1))
              }
              function scan_quoted(  ahead, end, backslash) {
                ahead = substr($0, at, 500)
                end = index(ahead, closer)
                backslash = escapes && (closer == "'" || closer == "\"" && !ansi_quotes) ? index(ahead, "\\") : 0
                if (backslash && (!end || backslash < end)) return add_quoted(take(backslash + 1))
                if (!end) return add_quoted(take(400))
                if (length(closer) == 1 && substr($0, at + end, 1) == closer) return add_quoted(take(end + 1))
                add_quoted(take(end + length(closer) - 1))
                if (closer == "*/") add_space(quoted ~ /^..M?!/ || !count && !rows && !versioned ? " " newlines(read_comment(quoted)) : quoted)
                else if (!rows) { add_token(quoted); word[count] = closer }
                closer = quoted = ""
              }
              function add_quoted(part) { if (rows && closer != "*/") put_value(part); else quoted = quoted part }
              function add_space(part) { if (rows) put_value(part); else space = space part }
              function add_token(part) {
                if (rows) return add_row_token(part)
                text[++count] = part; word[count] = toupper(part); gap[count] = space; space = ""
                if (word[count] ~ /^VALUES?$/ && word[1] ~ /^(INSERT|REPLACE)$/) { put_statement(""); rows = 1; depth = 0 }
              }
              function end_statement() {
                if (rows) put_value(delimiter); else if (count) put_statement(delimiter); else { printf "%s", newlines(space); space = "" }
                rows = hidden = versioned = 0
              }
              # If the body of a trigger, an event or a routine ends in a comment, mysqldump puts the end of the statement into that comment.
              function end_after_comment() {
                if (!sub(versioned ? " [*]/ ?;;+\n$" : " ;;+\n$", versioned ? "\n*/" : "\n", space)) return
                end_statement(); add_space("\n")
              }
              function put_statement(end) {
                skipped = !mend_statement()
                printf "%s", skipped ? newlines(joined(target)) : before joined(target) end
                if (programs && !skipped && is_program) print before joined(final) end >programs
                count = 0; space = before = ""; split("", text); split("", word); split("", is_database)
              }
              function joined(database,  i, sql) {
                for (i = 1; i <= count; i++) sql = sql gap[i] (!(i in is_database) ? text[i] : word[i] ~ /^["`]$/ ? word[i] database word[i] : database)
                return sql space
              }

              function put_value(part) { if (!skipped && !hidden) printf "%s", part; else if (index(part, "\n")) printf "%s", newlines(part) }
              # MariaDB dumps the values of generated columns, which MySQL refuses.
              function add_row_token(part) {
                if (part == "(" && ++depth == 1 || part == "," && depth == 1) {
                  column = part == "(" ? 1 : column + 1
                  hidden = 0; put_value(column in computed ? part "DEFAULT" : part); hidden = column in computed
                  return
                }
                if (part == ")" && --depth == 0) hidden = 0
                put_value(part)
              }
              # Copies a block of rows at once, if only single quotes matter in it. Otherwise scan() takes that block.
              function copy_rows(  block, bare, open) {
                if (at <= slow_until || has_computed || delimiter != ";" || closer != "" && closer != "'") return 0
                block = substr($0, at, size - at < 65536 ? size - at : 65536)
                bare = closer block
                if (escapes) gsub(/\\./, "", bare)
                if (escapes && substr(bare, length(bare)) == "\\") block = substr(block, 1, length(block) - 1)
                gsub(/'[^']*'/, "", bare)
                open = index(bare, "'")
                if (open) bare = substr(bare, 1, open - 1)
                if (block == "" || bare ~ /["`#;\/]/ || index(bare "-", "--")) { slow_until = at + length(block); return 0 }
                closer = open ? "'" : ""
                if (!skipped) printf "%s", block
                at += length(block)
                return 1
              }
              AWK
              }

              # What happens to each statement. mend_statement() returns 0 for one that is left out.
              statement_rules() {
                cat <<'AWK'
              function name(i,  inner) {
                if (word[i] !~ /^['"`]$/) return text[i]
                inner = substr(text[i], 2, length(text[i]) - 2); gsub(word[i] word[i], word[i], inner)
                return inner
              }
              function remove(from, to) { for (; from <= to; from++) text[from] = word[from] = "" }
              function is_system(database) { return database ~ /^(mysql|sys|information_schema|performance_schema)$/ }

              # Only its comments say whether a dump is whole, and where it is from.
              function read_comment(comment,  found) {
                if (count || rows) return comment
                if (comment ~ /^-- (MySQL|MariaDB) dump [0-9]/) has_header = 1
                if (comment ~ /^-- Dump completed/) has_header = 0
                if (comment ~ /^-- Left out: /) note("l" substr(comment, 5))
                if (has_objects) return comment
                if (match(comment, /(Database|Source Schema) *: +[^ \r\n]+/) || match(comment, /: `[^`]+`/)) {
                  found = substr(comment, RSTART, RLENGTH); sub(/^[^:]*: +/, "", found); gsub(/`/, "", found)
                  if (!is_system(found)) source[found]
                }
                if (comment ~ /[Ss]erv/ && comment ~ /[Vv]ers/ && comment ~ /[ \t:](5\.[0-7]\.|[0-9.]+-MariaDB)/) is_older = 1
                if (comment ~ /[0-9]-MariaDB|Host: .*\.(rds\.amazonaws|ondigitalocean)\.com/)
                  note("this server has MySQL's default sql_mode, which is strict and has ONLY_FULL_GROUP_BY; a program that depends on another must set it when it connects")
                if (comment ~ /Host: .*\.database\.azure\.com/) note("unlike at Azure, queries must spell the names of tables in the right case")
                return comment
              }

              function mend_statement(  verb, kind, i, object) {
                verb = word[1]; is_program = has_computed = 0; split("", computed)
                if (verb == "SET") return is_program = mend_set()
                if (verb == "USE") { current = name(2); has_use = 1; if (!is_system(current)) source[current]; return 0 }
                if (verb ~ /^(FLUSH|CHANGE|RESET|STOP)$/ || (verb " " word[2]) ~ /^(START (SLAVE|REPLICA)|CREATE TABLESPACE)$/) return 0
                if (verb ~ /^(GRANT|REVOKE)$/ || verb ~ /^(CREATE|ALTER|DROP|RENAME)$/ && word[2] ~ /^(USER|ROLE)$/) return leave_out_users()
                if (verb ~ /^(CREATE|ALTER|DROP)$/) { i = find_kind(); kind = word[i] } else if (verb ~ /^(INSERT|REPLACE)$/) i = 1
                for (object = i + 1; word[object] ~ /^(IF|NOT|EXISTS|IGNORE|DELAYED|LOW_PRIORITY|INTO)$/;) object++
                if (kind ~ /^(DATABASE|SCHEMA)$/) return is_program = mend_database(verb, object)
                if (is_system(current)) return leave_out_users()
                if (kind == "SEQUENCE") refuse("line " NR ": MySQL has no sequences; replace " name(object) " with an AUTO_INCREMENT column, and dump again")
                # A server with the mode ANSI, as DigitalOcean's, writes names in double quotes.
                if (i && word[object] == "\"" && !ansi_quotes) use_backticks()
                if (verb == "CREATE") choose(word[object + 1] == "." ? name(object) : current)
                if (i && word[object + 1] == ".") object += 2
                is_program = kind ~ /^(VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY)$/
                if (i == 1) find_computed(object)
                else mend_collations(verb == "CREATE")
                if (verb == "CREATE" && kind == "TABLE") mend_table(object)
                # mysqldump repeats the semicolon that a trigger was sent with, where it is an error.
                if (word[count] == ";") remove(count, count)
                find_databases(is_program ? tolower(kind) " " name(object) : "")
                if (verb == "CREATE" && kind == "VIEW") mend_view(name(object))
                return 1
              }
              # mysqldump creates a stand-in for each view, then the views by name. One with CHECK OPTION cannot be created on a stand-in, so it gets
              # that option at the end of the dump.
              function mend_view(view,  id, settings) {
                if (word[2] == "VIEW" && gap[1] ~ /!50001 $/) { stand_in[view]; stand_ins++; return }
                if (view in stand_in) { delete stand_in[view]; stand_ins-- }
                if (!stand_ins || word[count] != "OPTION") return
                id = "@view" ++deferred
                before = before "SET " id "_set = @@character_set_client, " id "_collation = @@collation_connection;"
                settings = "\nSET character_set_client = " id "_set, collation_connection = " id "_collation;"
                text[1] = "CREATE OR REPLACE"
                last[target] = last[target] settings joined(target) ";"
                if (final != target) last[final] = last[final] settings joined(final) ";"
                remove(count - 2 - (word[count - 2] != "WITH"), count)
              }
              function leave_out_users() { note("users and grants are left out: the agent's user owns everything, and is the only one"); return 0 }

              # Drops the definer on its way, so that the object belongs to whoever loads it.
              function find_kind(  i, end) {
                for (i = 2; i <= count; i++) {
                  if (word[i] ~ /^(TABLE|INDEX|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY|DATABASE|SCHEMA|SEQUENCE)$/) return i
                  if (word[i] != "DEFINER" || word[i + 1] != "=") continue
                  for (end = i + 2; end < count && word[end + 1] !~ /^(SQL|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|AGGREGATE|JSON)$/;) end++
                  if (keeps_definers) i = end; else remove(i, end)
                }
                return 0
              }
              function use_backticks(  i, inner) {
                for (i = 1; i <= count; i++) if (word[i] == "\"") { inner = name(i); gsub(/`/, "``", inner); text[i] = "`" inner "`"; word[i] = "`" }
              }

              function mend_set(  i) {
                if (word[2] ~ /^(@@)?(GLOBAL|PERSIST|PERSIST_ONLY)$/) return 0
                if (word[2] ~ /^(PASSWORD|DEFAULT)$/) return leave_out_users()
                for (i = 2; i <= count; i++) {
                  if (word[i] ~ /^(@@)?(SQL_LOG_BIN|SQL_REQUIRE_PRIMARY_KEY|INNODB_STRICT_MODE)$/) return 0
                  if (word[i] ~ /^@OLD_(CHARACTER_SET_CLIENT|FOREIGN_KEY_CHECKS)$/) has_saved = word[i + 1] == "="
                  if (word[i + 1] != "=") continue
                  if (word[i] ~ /^(@@)?SQL_MODE$/) mend_mode(i + 2)
                  if (word[i] !~ /^(@@)?TIME_ZONE$/ || word[i + 2] !~ /^['"]$/ || toupper(name(i + 2)) ~ /^([-+]|SYSTEM$)/) continue
                  # The server knows no zones by name. Only events set theirs between DELIMITER lines.
                  if (toupper(name(i + 2)) ~ /^(ETC\/)?(UTC|GMT)$/) text[i + 2] = "'+00:00'"
                  else if (delimiter != ";") { note("events of the time zone " name(i + 2) " now run in UTC; check their schedules"); text[i + 2] = "'+00:00'" }
                }
                mend_collations(0)
                return 1
              }
              function mend_mode(i,  modes, total, m, kept) {
                if (word[i] ~ /^['"]$/) {
                  total = split(toupper(name(i)), modes, ",")
                  for (m = 1; m <= total; m++) {
                    if (modes[m] ~ /^(DB2|MAXDB|MSSQL|MYSQL323|MYSQL40|ORACLE|POSTGRESQL|EMPTY_STRING_IS_NULL|SIMULTANEOUS_ASSIGNMENT|TIME_ROUND_FRACTIONAL)$/)
                      note("MySQL has no sql_mode " modes[m] "; check the routines and triggers that were written for it")
                    else if (modes[m] !~ /^(NO_AUTO_CREATE_USER|NO_(FIELD|KEY|TABLE)_OPTIONS|IGNORE_BAD_TABLE_OPTIONS)$/) kept = kept "," modes[m]
                  }
                  text[i] = "'" substr(kept, 2) "'"
                }
                escapes = kept !~ /NO_BACKSLASH_ESCAPES/; ansi_quotes = kept ~ /ANSI/
              }

              function mend_database(verb, i,  database, options) {
                if (verb == "DROP") return 0
                database = word[i] ~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/ ? current : name(i)
                if (is_system(database)) return 0
                mend_collations(1)
                if (verb == "ALTER") {
                  if (word[i] !~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/) text[i] = word[i + 1] == "CHARSET" ? "DEFAULT" : ""
                  if (programs) printf "" >(work "/has-collation")
                  return 1
                }
                if (!has_use) current = database
                source[database]
                for (; i <= count; i++) {
                  if (word[i] ~ /^(SET|CHARSET|COLLATE)$/) options = options (word[i] == "COLLATE" ? " COLLATE " : " CHARACTER SET ") text[i + 1 + (word[i + 1] == "=")]
                }
                options_of[database] = options
                return 0
              }
              # The first database in which something is created becomes the agent's.
              function choose(database) {
                has_objects = 1
                if (database == "" || database == chosen) return
                if (chosen != "") refuse("the dump has several databases, and an agent has one; dump only one of them: " chosen ", " database)
                source[chosen = database]
                if (options_of[chosen] == "") return
                before = "ALTER DATABASE" options_of[chosen] delimiter
                printf "" >(work "/has-collation")
              }

              # Marks where the old name of the database qualifies another name. If a table or an alias has that name too, the place decides.
              function find_databases(program,  i, is_table, level, lists_tables, is_call, after_list) {
                for (i = 1; i <= count; i++) if (word[i] != "'" && name(i) in source && word[i + 1] != ".") is_table[name(i)]
                for (i = 1; i <= count; i++) {
                  if (program) note_names(program, i)
                  after_list = lists_tables[level + 0] && word[i - 1] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE|[,(])$/
                  if (word[i] == "(") { lists_tables[++level] = after_list; is_call[level] = word[i - 1] ~ /^(EXTRACT|TRIM|SUBSTR(ING)?|MID)$/ }
                  else if (word[i] == ")") level--
                  else if (word[i] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE)$/) lists_tables[level + 0] = !is_call[level] && word[i - 1] != "KEY"
                  else if (word[i] ~ /^(SELECT|WHERE|ON|SET|GROUP|ORDER|HAVING|;)$/) lists_tables[level + 0] = 0
                  if (word[i + 1] != "." || word[i - 1] == "." || !(name(i) in source)) continue
                  if (!(name(i) in is_table) || after_list || word[i + 3] ~ /^[.(]$/ || word[i - 1] == "ON" && word[i + 3] == "FOR" ||
                    word[i - 1] ~ /^(INTO|TABLES?|TRUNCATE|VIEW|TRIGGER|EVENT|CALL|REFERENCES|EXISTS)$/) is_database[i]
                }
              }
              function note_names(program, i,  old) {
                if (name(i) == "mysql" && word[i + 1] == ".") note("the " program " uses mysql." name(i + 2) ", which the agent's user cannot")
                if (word[i] !~ /^['"]$/) return
                for (old in source) {
                  if (old != final && (name(i) == old || index(text[i], old ".") || index(text[i], old "`.")))
                    note("the " program " has '" old "' in a string; if that means the database, change it to '" final "'")
                }
              }
              AWK
              }

              # Where the tables and collations of MariaDB and older servers differ.
              table_rules() {
                cat <<'AWK'
              function mend_collations(is_definition,  i, old, new, level, casts) {
                for (i = 2; i <= count; i++) {
                  if (word[i] == "(") casts[++level] = word[i - 1] ~ /^(CAST|CONVERT)$/
                  if (word[i] == ")") level--
                  if (word[i] ~ /^['"`]$/ && word[i - 1 - (word[i - 1] == "=")] != "COLLATE") continue
                  old = tolower(name(i))
                  # Their default collation is not MySQL's of today.
                  if (old == "utf8mb4" && is_older && is_definition && !casts[level] && word[i - 1 - (word[i - 1] == "=")] ~ /^(SET|CHARSET)$/ &&
                    word[i + 1] !~ /^(COLLATE|BINARY)$/) text[i] = text[i] " COLLATE utf8mb4_general_ci"
                  if (old !~ /^utf8(mb[34])?_.*(uca1400|nopad)_/) continue
                  if (old ~ /^utf8mb4/) new = "utf8mb4_0900_" (old ~ /bin$/ ? "bin" : old ~ /cs$/ ? "as_cs" : old ~ /as_ci$/ ? "as_ci" : "ai_ci")
                  else new = old ~ /ci$/ ? "utf8mb3_unicode_520_ci" : "utf8mb3_bin"
                  text[i] = new
                  note("MariaDB's collation " old " became " new ", which may compare trailing spaces and rare letters differently")
                }
              }

              function mend_table(object,  table, i, level, position, field, type, engine) {
                table = name(object)
                if (word[object + 1] != "(") return
                for (i = object + 1; i <= count; i++) {
                  if (word[i] == "(") level++
                  if (word[i] == ")" && !--level) break
                  if (level > 1) continue
                  if (word[i] ~ /^[(,]$/) {
                    type = word[i + 1] ~ /^(PRIMARY|UNIQUE|KEY|INDEX|CONSTRAINT|FOREIGN|FULLTEXT|SPATIAL|CHECK)$/ ? "" : word[i + 2]
                    if (type != "") { position++; field = tolower(name(i + 1)); mend_type(i + 2) }
                  }
                  # MariaDB numbers constraints within each table, while MySQL needs names that are unique in the database.
                  if (word[i] == "CONSTRAINT" && name(i + 1) ~ /^(CONSTRAINT_)?[0-9]+$/ && is_older) remove(i + 1, i + 1)
                  if (type != "" && word[i] == "DEFAULT") mend_default(type, i + 1)
                  if (type != "" && word[i] == "AS") generated[table, position] = generated[table, field "`"] = has_generated[table] = 1
                }
                columns_of[table] = position
                for (; i <= count && word[i] != "SELECT"; i++) {
                  if (word[i] == "ENGINE" && word[i + 1] == "=" && (engine = word[i + 2]) == "ARIA") { text[i + 2] = engine = "INNODB"; note("MariaDB's Aria tables became InnoDB tables") }
                  if (word[i] == "WITH" && word[i + 1] == "SYSTEM") { remove(i, i + 2); note("the table " table " has only its present rows, because MySQL has no system versioning") }
                  if (word[i] == "TABLESPACE") remove(i, i + 1 + (word[i + 1] == "="))
                  if (word[i] ~ /^(DATA|INDEX)$/ && word[i + 1] == "DIRECTORY") remove(i, i + 2 + (word[i + 2] == "="))
                  if (word[i + 1] != "=") continue
                  if (toupper(name(i)) ~ /^ENCRYPT(ION|ED)$/ && toupper(name(i + 2)) ~ /^Y/) note("tables are not encrypted by the server here")
                  if (toupper(name(i)) ~ /^(PAGE_CHECKSUM|TRANSACTIONAL|PAGE_COMPRESS(ED|ION_LEVEL)|ENCRYPT(ION|ED|ION_KEY_ID))$/ ||
                    word[i] == "ROW_FORMAT" && (word[i + 2] == "PAGE" || word[i + 2] == "FIXED" && engine == "INNODB")) remove(i, i + 2)
                }
              }
              function mend_type(i) {
                if (word[i] !~ /^(UUID|INET[46])$/) return
                text[i] = word[i] == "UUID" ? "char(36)" : "varchar(45)"
                note("columns of MariaDB's type " word[i] " became " text[i] ", and sort as text")
              }
              # MySQL wants parentheses around an expression, and around any default of a text. Without them, it would drop the latter.
              function mend_default(type, i,  end, level) {
                if (word[i] ~ /^(\(|NULL)$/ || type ~ /^(DATETIME|TIMESTAMP)$/ && word[i] ~ /^(CURRENT_TIMESTAMP|NOW|LOCALTIME(STAMP)?)$/) return
                if (word[i + 1] != "(" && word[i] != "`" && type !~ /(TEXT|BLOB|JSON)$/) return
                end = i + (word[i] == "-" || word[i + 1] == "'")
                if (word[i + 1] == "(") do { end++; level += (word[end] == "(") - (word[end] == ")") } while (level && end < count)
                text[i] = "(" text[i]; text[end] = text[end] ")"
              }
              # Which values of each row of this INSERT belong to generated columns.
              function find_computed(object,  table, position, is_listed) {
                table = name(object); is_listed = word[object + 1] == "("
                if (!(table in has_generated)) return
                for (position = 1; position <= (is_listed ? (count - object) / 2 : columns_of[table]); position++) {
                  if ((table, is_listed ? tolower(name(object + 2 * position)) "`" : position) in generated) computed[position] = has_computed = 1
                }
              }
              AWK
              }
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
              # Makes a backup, then deletes the oldest. With a smaller number to keep, the surplus goes first, which makes room.
              keep_newest "$folder" "$COPIES_KEPT"
              if grep -qsx backup "$folder/.needs-room"; then await_growth; fi
              begin_work
              await_server
              # Not on the volume, which may be full. Only FerretDB needs its room, for a copy of its files.
              marks=$(mktemp -d)
              [ "$engine_name" = mongo ] || work=$(mktemp -d)

              # A dump that does not fit is read to its end all the same, which tells how much room it needs.
              make_backup() {
                { compressed_dump; : >"$marks/whole"; } | {
                  head -c "$((room < 0 ? 0 : room + 1))" >"$part/backup" || : >"$marks/cut"
                  wc -c >"$marks/rest"
                }
                require_room "$(wc -c <"$part/backup")" "$room"
                [ ! -e "$marks/cut" ]
                [ -e "$marks/whole" ]
                sync "$part/backup" 2>/dev/null || sync
              }

              # Prints the oldest copies whose room the dump needs, and nothing if all that are older than the newest backup are not enough.
              copies_in_the_way() {
                stored=$(wc -c <"$part/backup")
                # The next dump may be a little larger.
                needed=$(((stored + $(cat "$marks/rest")) * 51 / 50 + 65536))
                over_room=$((needed - room)) over_disk=$((needed - stored - $(disk_kib 4) * 1024))
                newest=$(names_in "$folder" | awk -v now="$(date -u +%Y%m%dT%H%M%SZ)" '$0 <= now' | head -n 1)
                # The room already includes the backup that the new one displaces.
                displaced=$(names_in "$folder" | sed -n "${COPIES_KEPT}p")
                chosen=
                for name in $(copies | sort | sed "/^$newest\$/,\$d"); do
                  bytes=$(wc -c <"$(path_of "$name")")
                  chosen="$chosen $name" over_disk=$((over_disk - bytes))
                  [ "$name" = "$displaced" ] || over_room=$((over_room - bytes))
                  if [ -n "$newest" ] && [ "$over_room" -le 0 ] && [ "$over_disk" -le 0 ]; then echo "$chosen"; return; fi
                done
              }

              # A disk of twice the size or more is shared, and others have filled it.
              has_outgrown_volume() { [ -e "$over_size" ] || { ! can_grow && [ "$(disk_kib 2)" -lt "$((BACKUPS_BYTES / 512))" ]; }; }

              deleted=0
              while :; do
                room=$((BACKUPS_BYTES - $(bytes_of_newest "$folder" "$((COPIES_KEPT - 1))") - $(bytes_of_newest "$folder/imports" 1000)))
                attempt make_backup
                cat "$log" >&2
                [ "$status" != 0 ] || break
                lacked_room || exit 1
                old=
                if [ -e "$marks/whole" ]; then
                  if has_outgrown_volume; then old=$(copies_in_the_way); fi
                else
                  # A dump that went on beyond the room has failed for a reason of its own.
                  [ "$(cat "$marks/rest")" -eq 0 ] || exit 1
                fi
                if [ -z "$old" ]; then
                  print_no_room "this backup" | tee /dev/termination-log >&2
                  can_grow || exit "$final_failure"
                  ask_for_room backup
                  exit 1
                fi
                for name in $old; do
                  rm "$(path_of "$name")"
                  echo "deleted $name to make room"
                  deleted=$((deleted + 1))
                done
                rm -rf "${marks:?}"/* "$over_size" "$failed" "$part/backup" "$work"
                mkdir "$work"
              done
              [ "$deleted" = 0 ] || note "deleted $deleted of the oldest backups to make room; to keep more, raise databases.$engine_name.backup.size" 2>>"$log"
              made=$(new_name)
              mv "$part/backup" "$folder/$made"
              keep_newest "$folder" "$((COPIES_KEPT - 1))" "$made"
              echo "made $made"
              report "$made"
            env:
            - name: "DATABASE_HOST"
              valueFrom:
                secretKeyRef:
                  key: "host"
                  name: "hello-mysql"
            - name: "DATABASE_NAME"
              valueFrom:
                secretKeyRef:
                  key: "database"
                  name: "hello-mysql"
            - name: "DATABASE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "password"
                  name: "hello-mysql"
            - name: "DATABASE_USER"
              valueFrom:
                secretKeyRef:
                  key: "username"
                  name: "hello-mysql"
            - name: "COPIES_KEPT"
              value: "30"
            - name: "COPY"
              value: ""
            - name: "BACKUPS_BYTES"
              value: "2147483648"
            - name: "DATABASE_PORT"
              valueFrom:
                secretKeyRef:
                  key: "port"
                  name: "hello-mysql"
            - name: "HOSTNAME"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.name"
            - name: "POD_IP"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            image: "registry/mysql:9"
            imagePullPolicy: "IfNotPresent"
            name: "copy"
            resources:
              limits:
                memory: "512Mi"
              requests:
                cpu: "50m"
                memory: "128Mi"
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - "ALL"
              readOnlyRootFilesystem: true
            terminationMessagePolicy: "FallbackToLogsOnError"
            volumeMounts:
            - mountPath: "/tmp"
              name: "tmp"
            - mountPath: "/backups"
              name: "backups"
          enableServiceLinks: false
          restartPolicy: "Never"
          securityContext:
            fsGroup: 65532
            fsGroupChangePolicy: "OnRootMismatch"
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: "RuntimeDefault"
          serviceAccountName: "agent"
          terminationGracePeriodSeconds: 5
          volumes:
          - emptyDir:
              sizeLimit: "1Gi"
            name: "tmp"
          - name: "backups"
            persistentVolumeClaim:
              claimName: "hello-mysql-backups"
  schedule: "@hourly"
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  suspend: true
  timeZone: "Etc/UTC"
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql-backup-a7937b64"
  namespace: "mandala-project-demo"
spec:
  backoffLimit: 2
  podFailurePolicy:
    rules:
    - action: "FailJob"
      onExitCodes:
        operator: "In"
        values:
        - 3
  suspend: true
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "database-job"
        mandala.network/database: "mysql"
        mandala.network/project: "demo"
    spec:
      activeDeadlineSeconds: 10800
      automountServiceAccountToken: false
      containers:
      - command:
        - "/bin/sh"
        - "-c"
        - |
          # What every script but the probe begins with. ENGINE.sh follows it. The files of an engine define these functions, which run under
          # "set -e" in a subshell, with $work as an empty folder that is deleted at the end:
          #   ENGINE.sh          dump_server   prints the whole server at $DATABASE_HOST uncompressed, and fails if that is not whole.
          #   ENGINE-restore.sh  restore_copy  loads the gzip file $copy into that server. It calls changes_begin before any step whose failure
          #                                    would leave the data neither old nor new. A failure before that is final, and nothing is undone.
          #   ENGINE-tools.sh    open_shell    runs the engine's client; it has no $work.
          #                      convert_dump  turns a tenant's $work/dump.gz into $work/backup, which restore_copy then loads. An engine that
          #                                    restores beside its data only checks and renames the file. The process $server is killed at the end.
          # Lines "note: ..." on the standard error of restore_copy and convert_dump tell the tenant what remains to do.
          set -eu
          umask 077
          # Only the pods that dump or restore MongoDB, and those of an installation's backup, have the server's volume beside the server.
          data_volume=/data

          fail() { echo "$*" >&2; exit 1; }
          note() { echo "note: $*" >&2; }

          # A pipe hides the failure of its first command, so that leaves a mark.
          failed=$(mktemp -u)
          checked() { "$@" || : >"$failed"; }
          require_success() { [ ! -e "$failed" ] || fail "$1"; }

          make_work() { # parent folder
            part=$(mktemp -d "$1/.part-work-XXXXXX")
            trap 'rm -rf "$part"' EXIT
            trap 'exit 1' TERM HUP PIPE
            work=$part/work
            mkdir "$work"
          }

          # Neither this nor dump_server may be called as a condition, where "set -e" is off.
          compressed_dump() {
            whole=$(mktemp -u)
            { (dump_server); : >"$whole"; } | gzip -1
            [ -e "$whole" ] || fail "the dump is incomplete"
            rm "$whole"
          }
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

          # Splits SQL as the client does. Token i of a statement is text[i], after the spaces and comments gap[i]; word[i] is its text in upper
          # case, or only its quote. Rows are copied as they come, without being kept. Every line keeps its number, for the server's errors.
          tokenizer() {
            cat <<'AWK'
          BEGIN { FS = "\n"; delimiter = ";"; escapes = 1 }
          # In a load beside the agent's database, that name means the loaded one.
          BEGIN { if (target != final) source[final] }
          NR == 1 { sub(/^\357\273\277/, ""); crlf = /\r$/ }
          {
            lost_cr = crlf && sub(/\r$/, "")
            size = length($0); at = 1; slow_until = 0
            if (count && closer == "" && /^(DELIMITER ;$|\/\*!50003 SET time_zone)/) end_after_comment()
            if (!count && !rows && !versioned && closer == "" && toupper(substr($0, 1, 80)) ~ /^[ \t]*DELIMITER[ \t]+[^ \t\r]/) {
              split($0, parts, " "); delimiter = parts[2]; sub(/\r$/, "", delimiter)
              print space "DELIMITER " delimiter; space = ""
              if (programs) print "DELIMITER " delimiter >programs
              next
            }
            while (at <= size) {
              if (rows && copy_rows()) continue
              if (closer == "") scan(); else scan_quoted()
            }
            if (count == 2 && word[1] == "USE" && closer == "") end_statement()
            if (lost_cr && closer != "" && closer != "*/")
              note("the dump has Windows line endings, so CRLF inside its values became LF; to keep CRLF there, end the dump's first line with LF alone")
            if (closer == "") add_space("\n"); else add_quoted("\n")
          }
          END {
            if (refused) exit 1
            if (has_header) refuse("the dump is cut off: it lacks its last line, '-- Dump completed'")
            if (count || rows || versioned || closer != "") refuse("the dump is cut off, or is not SQL: its last statement does not end with " delimiter)
            if (has_saved) refuse("the dump is cut off: it lacks the last lines, which put back the settings that its first lines save")
            printf "%s", last[target] space
            if (programs) { print "COMMIT" delimiter; print last[final] >programs; if (close(programs)) exit 1 }
          }
          function refuse(reason) { print reason >(programs ? work "/refusal" : "/dev/stderr"); refused = 1; exit 1 }
          function note(remark) { if (programs && !noted[remark]++) print "note: " remark >"/dev/stderr" }
          function take(bytes) { at += bytes; return substr($0, at - bytes, bytes) }
          function newlines(sql) { gsub(/[^\n]+/, "", sql); return sql }

          function scan(  ahead, end) {
            ahead = substr($0, at, 200)
            end = index(ahead, delimiter)
            if (end == 1) { at += length(delimiter); end_statement() }
            else if (match(ahead, /^[ \t\r]+/)) add_space(take(RLENGTH))
            else if (ahead ~ /^(#|--([ \t\r]|$))/) add_space(read_comment(take(size)))
            # The server runs these comments, but for those with a version of MariaDB.
            else if (match(ahead, /^\/\*![0-9]*/) && ahead !~ /^...[19][0-9][0-9][0-9][0-9][0-9]/) { versioned = 1; add_space(take(RLENGTH)) }
            else if (versioned && ahead ~ /^\*\//) { versioned = 0; add_space(take(2)) }
            else if (ahead ~ /^\/\*/) { closer = "*/"; quoted = take(2) }
            else if (ahead ~ /^['"`]/) { closer = take(1); add_quoted(closer) }
            else if (!rows && word[count] == "AS" && match(ahead, /^[$][A-Za-z0-9_]*[$]/)) closer = quoted = take(RLENGTH)
            else if (match(ahead, /^[A-Za-z0-9_$@\200-\377]+/)) add_token(take(end && end <= RLENGTH ? end - 1 : RLENGTH))
            else add_token(take(1))
          }
          function scan_quoted(  ahead, end, backslash) {
            ahead = substr($0, at, 500)
            end = index(ahead, closer)
            backslash = escapes && (closer == "'" || closer == "\"" && !ansi_quotes) ? index(ahead, "\\") : 0
            if (backslash && (!end || backslash < end)) return add_quoted(take(backslash + 1))
            if (!end) return add_quoted(take(400))
            if (length(closer) == 1 && substr($0, at + end, 1) == closer) return add_quoted(take(end + 1))
            add_quoted(take(end + length(closer) - 1))
            if (closer == "*/") add_space(quoted ~ /^..M?!/ || !count && !rows && !versioned ? " " newlines(read_comment(quoted)) : quoted)
            else if (!rows) { add_token(quoted); word[count] = closer }
            closer = quoted = ""
          }
          function add_quoted(part) { if (rows && closer != "*/") put_value(part); else quoted = quoted part }
          function add_space(part) { if (rows) put_value(part); else space = space part }
          function add_token(part) {
            if (rows) return add_row_token(part)
            text[++count] = part; word[count] = toupper(part); gap[count] = space; space = ""
            if (word[count] ~ /^VALUES?$/ && word[1] ~ /^(INSERT|REPLACE)$/) { put_statement(""); rows = 1; depth = 0 }
          }
          function end_statement() {
            if (rows) put_value(delimiter); else if (count) put_statement(delimiter); else { printf "%s", newlines(space); space = "" }
            rows = hidden = versioned = 0
          }
          # If the body of a trigger, an event or a routine ends in a comment, mysqldump puts the end of the statement into that comment.
          function end_after_comment() {
            if (!sub(versioned ? " [*]/ ?;;+\n$" : " ;;+\n$", versioned ? "\n*/" : "\n", space)) return
            end_statement(); add_space("\n")
          }
          function put_statement(end) {
            skipped = !mend_statement()
            printf "%s", skipped ? newlines(joined(target)) : before joined(target) end
            if (programs && !skipped && is_program) print before joined(final) end >programs
            count = 0; space = before = ""; split("", text); split("", word); split("", is_database)
          }
          function joined(database,  i, sql) {
            for (i = 1; i <= count; i++) sql = sql gap[i] (!(i in is_database) ? text[i] : word[i] ~ /^["`]$/ ? word[i] database word[i] : database)
            return sql space
          }

          function put_value(part) { if (!skipped && !hidden) printf "%s", part; else if (index(part, "\n")) printf "%s", newlines(part) }
          # MariaDB dumps the values of generated columns, which MySQL refuses.
          function add_row_token(part) {
            if (part == "(" && ++depth == 1 || part == "," && depth == 1) {
              column = part == "(" ? 1 : column + 1
              hidden = 0; put_value(column in computed ? part "DEFAULT" : part); hidden = column in computed
              return
            }
            if (part == ")" && --depth == 0) hidden = 0
            put_value(part)
          }
          # Copies a block of rows at once, if only single quotes matter in it. Otherwise scan() takes that block.
          function copy_rows(  block, bare, open) {
            if (at <= slow_until || has_computed || delimiter != ";" || closer != "" && closer != "'") return 0
            block = substr($0, at, size - at < 65536 ? size - at : 65536)
            bare = closer block
            if (escapes) gsub(/\\./, "", bare)
            if (escapes && substr(bare, length(bare)) == "\\") block = substr(block, 1, length(block) - 1)
            gsub(/'[^']*'/, "", bare)
            open = index(bare, "'")
            if (open) bare = substr(bare, 1, open - 1)
            if (block == "" || bare ~ /["`#;\/]/ || index(bare "-", "--")) { slow_until = at + length(block); return 0 }
            closer = open ? "'" : ""
            if (!skipped) printf "%s", block
            at += length(block)
            return 1
          }
          AWK
          }

          # What happens to each statement. mend_statement() returns 0 for one that is left out.
          statement_rules() {
            cat <<'AWK'
          function name(i,  inner) {
            if (word[i] !~ /^['"`]$/) return text[i]
            inner = substr(text[i], 2, length(text[i]) - 2); gsub(word[i] word[i], word[i], inner)
            return inner
          }
          function remove(from, to) { for (; from <= to; from++) text[from] = word[from] = "" }
          function is_system(database) { return database ~ /^(mysql|sys|information_schema|performance_schema)$/ }

          # Only its comments say whether a dump is whole, and where it is from.
          function read_comment(comment,  found) {
            if (count || rows) return comment
            if (comment ~ /^-- (MySQL|MariaDB) dump [0-9]/) has_header = 1
            if (comment ~ /^-- Dump completed/) has_header = 0
            if (comment ~ /^-- Left out: /) note("l" substr(comment, 5))
            if (has_objects) return comment
            if (match(comment, /(Database|Source Schema) *: +[^ \r\n]+/) || match(comment, /: `[^`]+`/)) {
              found = substr(comment, RSTART, RLENGTH); sub(/^[^:]*: +/, "", found); gsub(/`/, "", found)
              if (!is_system(found)) source[found]
            }
            if (comment ~ /[Ss]erv/ && comment ~ /[Vv]ers/ && comment ~ /[ \t:](5\.[0-7]\.|[0-9.]+-MariaDB)/) is_older = 1
            if (comment ~ /[0-9]-MariaDB|Host: .*\.(rds\.amazonaws|ondigitalocean)\.com/)
              note("this server has MySQL's default sql_mode, which is strict and has ONLY_FULL_GROUP_BY; a program that depends on another must set it when it connects")
            if (comment ~ /Host: .*\.database\.azure\.com/) note("unlike at Azure, queries must spell the names of tables in the right case")
            return comment
          }

          function mend_statement(  verb, kind, i, object) {
            verb = word[1]; is_program = has_computed = 0; split("", computed)
            if (verb == "SET") return is_program = mend_set()
            if (verb == "USE") { current = name(2); has_use = 1; if (!is_system(current)) source[current]; return 0 }
            if (verb ~ /^(FLUSH|CHANGE|RESET|STOP)$/ || (verb " " word[2]) ~ /^(START (SLAVE|REPLICA)|CREATE TABLESPACE)$/) return 0
            if (verb ~ /^(GRANT|REVOKE)$/ || verb ~ /^(CREATE|ALTER|DROP|RENAME)$/ && word[2] ~ /^(USER|ROLE)$/) return leave_out_users()
            if (verb ~ /^(CREATE|ALTER|DROP)$/) { i = find_kind(); kind = word[i] } else if (verb ~ /^(INSERT|REPLACE)$/) i = 1
            for (object = i + 1; word[object] ~ /^(IF|NOT|EXISTS|IGNORE|DELAYED|LOW_PRIORITY|INTO)$/;) object++
            if (kind ~ /^(DATABASE|SCHEMA)$/) return is_program = mend_database(verb, object)
            if (is_system(current)) return leave_out_users()
            if (kind == "SEQUENCE") refuse("line " NR ": MySQL has no sequences; replace " name(object) " with an AUTO_INCREMENT column, and dump again")
            # A server with the mode ANSI, as DigitalOcean's, writes names in double quotes.
            if (i && word[object] == "\"" && !ansi_quotes) use_backticks()
            if (verb == "CREATE") choose(word[object + 1] == "." ? name(object) : current)
            if (i && word[object + 1] == ".") object += 2
            is_program = kind ~ /^(VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY)$/
            if (i == 1) find_computed(object)
            else mend_collations(verb == "CREATE")
            if (verb == "CREATE" && kind == "TABLE") mend_table(object)
            # mysqldump repeats the semicolon that a trigger was sent with, where it is an error.
            if (word[count] == ";") remove(count, count)
            find_databases(is_program ? tolower(kind) " " name(object) : "")
            if (verb == "CREATE" && kind == "VIEW") mend_view(name(object))
            return 1
          }
          # mysqldump creates a stand-in for each view, then the views by name. One with CHECK OPTION cannot be created on a stand-in, so it gets
          # that option at the end of the dump.
          function mend_view(view,  id, settings) {
            if (word[2] == "VIEW" && gap[1] ~ /!50001 $/) { stand_in[view]; stand_ins++; return }
            if (view in stand_in) { delete stand_in[view]; stand_ins-- }
            if (!stand_ins || word[count] != "OPTION") return
            id = "@view" ++deferred
            before = before "SET " id "_set = @@character_set_client, " id "_collation = @@collation_connection;"
            settings = "\nSET character_set_client = " id "_set, collation_connection = " id "_collation;"
            text[1] = "CREATE OR REPLACE"
            last[target] = last[target] settings joined(target) ";"
            if (final != target) last[final] = last[final] settings joined(final) ";"
            remove(count - 2 - (word[count - 2] != "WITH"), count)
          }
          function leave_out_users() { note("users and grants are left out: the agent's user owns everything, and is the only one"); return 0 }

          # Drops the definer on its way, so that the object belongs to whoever loads it.
          function find_kind(  i, end) {
            for (i = 2; i <= count; i++) {
              if (word[i] ~ /^(TABLE|INDEX|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY|DATABASE|SCHEMA|SEQUENCE)$/) return i
              if (word[i] != "DEFINER" || word[i + 1] != "=") continue
              for (end = i + 2; end < count && word[end + 1] !~ /^(SQL|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|AGGREGATE|JSON)$/;) end++
              if (keeps_definers) i = end; else remove(i, end)
            }
            return 0
          }
          function use_backticks(  i, inner) {
            for (i = 1; i <= count; i++) if (word[i] == "\"") { inner = name(i); gsub(/`/, "``", inner); text[i] = "`" inner "`"; word[i] = "`" }
          }

          function mend_set(  i) {
            if (word[2] ~ /^(@@)?(GLOBAL|PERSIST|PERSIST_ONLY)$/) return 0
            if (word[2] ~ /^(PASSWORD|DEFAULT)$/) return leave_out_users()
            for (i = 2; i <= count; i++) {
              if (word[i] ~ /^(@@)?(SQL_LOG_BIN|SQL_REQUIRE_PRIMARY_KEY|INNODB_STRICT_MODE)$/) return 0
              if (word[i] ~ /^@OLD_(CHARACTER_SET_CLIENT|FOREIGN_KEY_CHECKS)$/) has_saved = word[i + 1] == "="
              if (word[i + 1] != "=") continue
              if (word[i] ~ /^(@@)?SQL_MODE$/) mend_mode(i + 2)
              if (word[i] !~ /^(@@)?TIME_ZONE$/ || word[i + 2] !~ /^['"]$/ || toupper(name(i + 2)) ~ /^([-+]|SYSTEM$)/) continue
              # The server knows no zones by name. Only events set theirs between DELIMITER lines.
              if (toupper(name(i + 2)) ~ /^(ETC\/)?(UTC|GMT)$/) text[i + 2] = "'+00:00'"
              else if (delimiter != ";") { note("events of the time zone " name(i + 2) " now run in UTC; check their schedules"); text[i + 2] = "'+00:00'" }
            }
            mend_collations(0)
            return 1
          }
          function mend_mode(i,  modes, total, m, kept) {
            if (word[i] ~ /^['"]$/) {
              total = split(toupper(name(i)), modes, ",")
              for (m = 1; m <= total; m++) {
                if (modes[m] ~ /^(DB2|MAXDB|MSSQL|MYSQL323|MYSQL40|ORACLE|POSTGRESQL|EMPTY_STRING_IS_NULL|SIMULTANEOUS_ASSIGNMENT|TIME_ROUND_FRACTIONAL)$/)
                  note("MySQL has no sql_mode " modes[m] "; check the routines and triggers that were written for it")
                else if (modes[m] !~ /^(NO_AUTO_CREATE_USER|NO_(FIELD|KEY|TABLE)_OPTIONS|IGNORE_BAD_TABLE_OPTIONS)$/) kept = kept "," modes[m]
              }
              text[i] = "'" substr(kept, 2) "'"
            }
            escapes = kept !~ /NO_BACKSLASH_ESCAPES/; ansi_quotes = kept ~ /ANSI/
          }

          function mend_database(verb, i,  database, options) {
            if (verb == "DROP") return 0
            database = word[i] ~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/ ? current : name(i)
            if (is_system(database)) return 0
            mend_collations(1)
            if (verb == "ALTER") {
              if (word[i] !~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/) text[i] = word[i + 1] == "CHARSET" ? "DEFAULT" : ""
              if (programs) printf "" >(work "/has-collation")
              return 1
            }
            if (!has_use) current = database
            source[database]
            for (; i <= count; i++) {
              if (word[i] ~ /^(SET|CHARSET|COLLATE)$/) options = options (word[i] == "COLLATE" ? " COLLATE " : " CHARACTER SET ") text[i + 1 + (word[i + 1] == "=")]
            }
            options_of[database] = options
            return 0
          }
          # The first database in which something is created becomes the agent's.
          function choose(database) {
            has_objects = 1
            if (database == "" || database == chosen) return
            if (chosen != "") refuse("the dump has several databases, and an agent has one; dump only one of them: " chosen ", " database)
            source[chosen = database]
            if (options_of[chosen] == "") return
            before = "ALTER DATABASE" options_of[chosen] delimiter
            printf "" >(work "/has-collation")
          }

          # Marks where the old name of the database qualifies another name. If a table or an alias has that name too, the place decides.
          function find_databases(program,  i, is_table, level, lists_tables, is_call, after_list) {
            for (i = 1; i <= count; i++) if (word[i] != "'" && name(i) in source && word[i + 1] != ".") is_table[name(i)]
            for (i = 1; i <= count; i++) {
              if (program) note_names(program, i)
              after_list = lists_tables[level + 0] && word[i - 1] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE|[,(])$/
              if (word[i] == "(") { lists_tables[++level] = after_list; is_call[level] = word[i - 1] ~ /^(EXTRACT|TRIM|SUBSTR(ING)?|MID)$/ }
              else if (word[i] == ")") level--
              else if (word[i] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE)$/) lists_tables[level + 0] = !is_call[level] && word[i - 1] != "KEY"
              else if (word[i] ~ /^(SELECT|WHERE|ON|SET|GROUP|ORDER|HAVING|;)$/) lists_tables[level + 0] = 0
              if (word[i + 1] != "." || word[i - 1] == "." || !(name(i) in source)) continue
              if (!(name(i) in is_table) || after_list || word[i + 3] ~ /^[.(]$/ || word[i - 1] == "ON" && word[i + 3] == "FOR" ||
                word[i - 1] ~ /^(INTO|TABLES?|TRUNCATE|VIEW|TRIGGER|EVENT|CALL|REFERENCES|EXISTS)$/) is_database[i]
            }
          }
          function note_names(program, i,  old) {
            if (name(i) == "mysql" && word[i + 1] == ".") note("the " program " uses mysql." name(i + 2) ", which the agent's user cannot")
            if (word[i] !~ /^['"]$/) return
            for (old in source) {
              if (old != final && (name(i) == old || index(text[i], old ".") || index(text[i], old "`.")))
                note("the " program " has '" old "' in a string; if that means the database, change it to '" final "'")
            }
          }
          AWK
          }

          # Where the tables and collations of MariaDB and older servers differ.
          table_rules() {
            cat <<'AWK'
          function mend_collations(is_definition,  i, old, new, level, casts) {
            for (i = 2; i <= count; i++) {
              if (word[i] == "(") casts[++level] = word[i - 1] ~ /^(CAST|CONVERT)$/
              if (word[i] == ")") level--
              if (word[i] ~ /^['"`]$/ && word[i - 1 - (word[i - 1] == "=")] != "COLLATE") continue
              old = tolower(name(i))
              # Their default collation is not MySQL's of today.
              if (old == "utf8mb4" && is_older && is_definition && !casts[level] && word[i - 1 - (word[i - 1] == "=")] ~ /^(SET|CHARSET)$/ &&
                word[i + 1] !~ /^(COLLATE|BINARY)$/) text[i] = text[i] " COLLATE utf8mb4_general_ci"
              if (old !~ /^utf8(mb[34])?_.*(uca1400|nopad)_/) continue
              if (old ~ /^utf8mb4/) new = "utf8mb4_0900_" (old ~ /bin$/ ? "bin" : old ~ /cs$/ ? "as_cs" : old ~ /as_ci$/ ? "as_ci" : "ai_ci")
              else new = old ~ /ci$/ ? "utf8mb3_unicode_520_ci" : "utf8mb3_bin"
              text[i] = new
              note("MariaDB's collation " old " became " new ", which may compare trailing spaces and rare letters differently")
            }
          }

          function mend_table(object,  table, i, level, position, field, type, engine) {
            table = name(object)
            if (word[object + 1] != "(") return
            for (i = object + 1; i <= count; i++) {
              if (word[i] == "(") level++
              if (word[i] == ")" && !--level) break
              if (level > 1) continue
              if (word[i] ~ /^[(,]$/) {
                type = word[i + 1] ~ /^(PRIMARY|UNIQUE|KEY|INDEX|CONSTRAINT|FOREIGN|FULLTEXT|SPATIAL|CHECK)$/ ? "" : word[i + 2]
                if (type != "") { position++; field = tolower(name(i + 1)); mend_type(i + 2) }
              }
              # MariaDB numbers constraints within each table, while MySQL needs names that are unique in the database.
              if (word[i] == "CONSTRAINT" && name(i + 1) ~ /^(CONSTRAINT_)?[0-9]+$/ && is_older) remove(i + 1, i + 1)
              if (type != "" && word[i] == "DEFAULT") mend_default(type, i + 1)
              if (type != "" && word[i] == "AS") generated[table, position] = generated[table, field "`"] = has_generated[table] = 1
            }
            columns_of[table] = position
            for (; i <= count && word[i] != "SELECT"; i++) {
              if (word[i] == "ENGINE" && word[i + 1] == "=" && (engine = word[i + 2]) == "ARIA") { text[i + 2] = engine = "INNODB"; note("MariaDB's Aria tables became InnoDB tables") }
              if (word[i] == "WITH" && word[i + 1] == "SYSTEM") { remove(i, i + 2); note("the table " table " has only its present rows, because MySQL has no system versioning") }
              if (word[i] == "TABLESPACE") remove(i, i + 1 + (word[i + 1] == "="))
              if (word[i] ~ /^(DATA|INDEX)$/ && word[i + 1] == "DIRECTORY") remove(i, i + 2 + (word[i + 2] == "="))
              if (word[i + 1] != "=") continue
              if (toupper(name(i)) ~ /^ENCRYPT(ION|ED)$/ && toupper(name(i + 2)) ~ /^Y/) note("tables are not encrypted by the server here")
              if (toupper(name(i)) ~ /^(PAGE_CHECKSUM|TRANSACTIONAL|PAGE_COMPRESS(ED|ION_LEVEL)|ENCRYPT(ION|ED|ION_KEY_ID))$/ ||
                word[i] == "ROW_FORMAT" && (word[i + 2] == "PAGE" || word[i + 2] == "FIXED" && engine == "INNODB")) remove(i, i + 2)
            }
          }
          function mend_type(i) {
            if (word[i] !~ /^(UUID|INET[46])$/) return
            text[i] = word[i] == "UUID" ? "char(36)" : "varchar(45)"
            note("columns of MariaDB's type " word[i] " became " text[i] ", and sort as text")
          }
          # MySQL wants parentheses around an expression, and around any default of a text. Without them, it would drop the latter.
          function mend_default(type, i,  end, level) {
            if (word[i] ~ /^(\(|NULL)$/ || type ~ /^(DATETIME|TIMESTAMP)$/ && word[i] ~ /^(CURRENT_TIMESTAMP|NOW|LOCALTIME(STAMP)?)$/) return
            if (word[i + 1] != "(" && word[i] != "`" && type !~ /(TEXT|BLOB|JSON)$/) return
            end = i + (word[i] == "-" || word[i + 1] == "'")
            if (word[i + 1] == "(") do { end++; level += (word[end] == "(") - (word[end] == ")") } while (level && end < count)
            text[i] = "(" text[i]; text[end] = text[end] ")"
          }
          # Which values of each row of this INSERT belong to generated columns.
          function find_computed(object,  table, position, is_listed) {
            table = name(object); is_listed = word[object + 1] == "("
            if (!(table in has_generated)) return
            for (position = 1; position <= (is_listed ? (count - object) / 2 : columns_of[table]); position++) {
              if ((table, is_listed ? tolower(name(object + 2 * position)) "`" : position) in generated) computed[position] = has_computed = 1
            }
          }
          AWK
          }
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
          # Makes a backup, then deletes the oldest. With a smaller number to keep, the surplus goes first, which makes room.
          keep_newest "$folder" "$COPIES_KEPT"
          if grep -qsx backup "$folder/.needs-room"; then await_growth; fi
          begin_work
          await_server
          # Not on the volume, which may be full. Only FerretDB needs its room, for a copy of its files.
          marks=$(mktemp -d)
          [ "$engine_name" = mongo ] || work=$(mktemp -d)

          # A dump that does not fit is read to its end all the same, which tells how much room it needs.
          make_backup() {
            { compressed_dump; : >"$marks/whole"; } | {
              head -c "$((room < 0 ? 0 : room + 1))" >"$part/backup" || : >"$marks/cut"
              wc -c >"$marks/rest"
            }
            require_room "$(wc -c <"$part/backup")" "$room"
            [ ! -e "$marks/cut" ]
            [ -e "$marks/whole" ]
            sync "$part/backup" 2>/dev/null || sync
          }

          # Prints the oldest copies whose room the dump needs, and nothing if all that are older than the newest backup are not enough.
          copies_in_the_way() {
            stored=$(wc -c <"$part/backup")
            # The next dump may be a little larger.
            needed=$(((stored + $(cat "$marks/rest")) * 51 / 50 + 65536))
            over_room=$((needed - room)) over_disk=$((needed - stored - $(disk_kib 4) * 1024))
            newest=$(names_in "$folder" | awk -v now="$(date -u +%Y%m%dT%H%M%SZ)" '$0 <= now' | head -n 1)
            # The room already includes the backup that the new one displaces.
            displaced=$(names_in "$folder" | sed -n "${COPIES_KEPT}p")
            chosen=
            for name in $(copies | sort | sed "/^$newest\$/,\$d"); do
              bytes=$(wc -c <"$(path_of "$name")")
              chosen="$chosen $name" over_disk=$((over_disk - bytes))
              [ "$name" = "$displaced" ] || over_room=$((over_room - bytes))
              if [ -n "$newest" ] && [ "$over_room" -le 0 ] && [ "$over_disk" -le 0 ]; then echo "$chosen"; return; fi
            done
          }

          # A disk of twice the size or more is shared, and others have filled it.
          has_outgrown_volume() { [ -e "$over_size" ] || { ! can_grow && [ "$(disk_kib 2)" -lt "$((BACKUPS_BYTES / 512))" ]; }; }

          deleted=0
          while :; do
            room=$((BACKUPS_BYTES - $(bytes_of_newest "$folder" "$((COPIES_KEPT - 1))") - $(bytes_of_newest "$folder/imports" 1000)))
            attempt make_backup
            cat "$log" >&2
            [ "$status" != 0 ] || break
            lacked_room || exit 1
            old=
            if [ -e "$marks/whole" ]; then
              if has_outgrown_volume; then old=$(copies_in_the_way); fi
            else
              # A dump that went on beyond the room has failed for a reason of its own.
              [ "$(cat "$marks/rest")" -eq 0 ] || exit 1
            fi
            if [ -z "$old" ]; then
              print_no_room "this backup" | tee /dev/termination-log >&2
              can_grow || exit "$final_failure"
              ask_for_room backup
              exit 1
            fi
            for name in $old; do
              rm "$(path_of "$name")"
              echo "deleted $name to make room"
              deleted=$((deleted + 1))
            done
            rm -rf "${marks:?}"/* "$over_size" "$failed" "$part/backup" "$work"
            mkdir "$work"
          done
          [ "$deleted" = 0 ] || note "deleted $deleted of the oldest backups to make room; to keep more, raise databases.$engine_name.backup.size" 2>>"$log"
          made=$(new_name)
          mv "$part/backup" "$folder/$made"
          keep_newest "$folder" "$((COPIES_KEPT - 1))" "$made"
          echo "made $made"
          report "$made"
        env:
        - name: "DATABASE_HOST"
          valueFrom:
            secretKeyRef:
              key: "host"
              name: "hello-mysql"
        - name: "DATABASE_NAME"
          valueFrom:
            secretKeyRef:
              key: "database"
              name: "hello-mysql"
        - name: "DATABASE_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "hello-mysql"
        - name: "DATABASE_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "hello-mysql"
        - name: "COPIES_KEPT"
          value: "30"
        - name: "COPY"
          value: ""
        - name: "BACKUPS_BYTES"
          value: "2147483648"
        - name: "DATABASE_PORT"
          valueFrom:
            secretKeyRef:
              key: "port"
              name: "hello-mysql"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        image: "registry/mysql:9"
        imagePullPolicy: "IfNotPresent"
        name: "copy"
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/backups"
          name: "backups"
      enableServiceLinks: false
      restartPolicy: "Never"
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "agent"
      terminationGracePeriodSeconds: 5
      volumes:
      - emptyDir:
          sizeLimit: "1Gi"
        name: "tmp"
      - name: "backups"
        persistentVolumeClaim:
          claimName: "hello-mysql-backups"
  ttlSecondsAfterFinished: 3600
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql-restore-16eed6a9"
  namespace: "mandala-project-demo"
spec:
  backoffLimit: 2
  podFailurePolicy:
    rules:
    - action: "FailJob"
      onExitCodes:
        operator: "In"
        values:
        - 3
  suspend: true
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "database-job"
        mandala.network/database: "mysql"
        mandala.network/project: "demo"
    spec:
      activeDeadlineSeconds: 10800
      automountServiceAccountToken: false
      containers:
      - command:
        - "/bin/sh"
        - "-c"
        - |
          # What every script but the probe begins with. ENGINE.sh follows it. The files of an engine define these functions, which run under
          # "set -e" in a subshell, with $work as an empty folder that is deleted at the end:
          #   ENGINE.sh          dump_server   prints the whole server at $DATABASE_HOST uncompressed, and fails if that is not whole.
          #   ENGINE-restore.sh  restore_copy  loads the gzip file $copy into that server. It calls changes_begin before any step whose failure
          #                                    would leave the data neither old nor new. A failure before that is final, and nothing is undone.
          #   ENGINE-tools.sh    open_shell    runs the engine's client; it has no $work.
          #                      convert_dump  turns a tenant's $work/dump.gz into $work/backup, which restore_copy then loads. An engine that
          #                                    restores beside its data only checks and renames the file. The process $server is killed at the end.
          # Lines "note: ..." on the standard error of restore_copy and convert_dump tell the tenant what remains to do.
          set -eu
          umask 077
          # Only the pods that dump or restore MongoDB, and those of an installation's backup, have the server's volume beside the server.
          data_volume=/data

          fail() { echo "$*" >&2; exit 1; }
          note() { echo "note: $*" >&2; }

          # A pipe hides the failure of its first command, so that leaves a mark.
          failed=$(mktemp -u)
          checked() { "$@" || : >"$failed"; }
          require_success() { [ ! -e "$failed" ] || fail "$1"; }

          make_work() { # parent folder
            part=$(mktemp -d "$1/.part-work-XXXXXX")
            trap 'rm -rf "$part"' EXIT
            trap 'exit 1' TERM HUP PIPE
            work=$part/work
            mkdir "$work"
          }

          # Neither this nor dump_server may be called as a condition, where "set -e" is off.
          compressed_dump() {
            whole=$(mktemp -u)
            { (dump_server); : >"$whole"; } | gzip -1
            [ -e "$whole" ] || fail "the dump is incomplete"
            rm "$whole"
          }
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

          # Splits SQL as the client does. Token i of a statement is text[i], after the spaces and comments gap[i]; word[i] is its text in upper
          # case, or only its quote. Rows are copied as they come, without being kept. Every line keeps its number, for the server's errors.
          tokenizer() {
            cat <<'AWK'
          BEGIN { FS = "\n"; delimiter = ";"; escapes = 1 }
          # In a load beside the agent's database, that name means the loaded one.
          BEGIN { if (target != final) source[final] }
          NR == 1 { sub(/^\357\273\277/, ""); crlf = /\r$/ }
          {
            lost_cr = crlf && sub(/\r$/, "")
            size = length($0); at = 1; slow_until = 0
            if (count && closer == "" && /^(DELIMITER ;$|\/\*!50003 SET time_zone)/) end_after_comment()
            if (!count && !rows && !versioned && closer == "" && toupper(substr($0, 1, 80)) ~ /^[ \t]*DELIMITER[ \t]+[^ \t\r]/) {
              split($0, parts, " "); delimiter = parts[2]; sub(/\r$/, "", delimiter)
              print space "DELIMITER " delimiter; space = ""
              if (programs) print "DELIMITER " delimiter >programs
              next
            }
            while (at <= size) {
              if (rows && copy_rows()) continue
              if (closer == "") scan(); else scan_quoted()
            }
            if (count == 2 && word[1] == "USE" && closer == "") end_statement()
            if (lost_cr && closer != "" && closer != "*/")
              note("the dump has Windows line endings, so CRLF inside its values became LF; to keep CRLF there, end the dump's first line with LF alone")
            if (closer == "") add_space("\n"); else add_quoted("\n")
          }
          END {
            if (refused) exit 1
            if (has_header) refuse("the dump is cut off: it lacks its last line, '-- Dump completed'")
            if (count || rows || versioned || closer != "") refuse("the dump is cut off, or is not SQL: its last statement does not end with " delimiter)
            if (has_saved) refuse("the dump is cut off: it lacks the last lines, which put back the settings that its first lines save")
            printf "%s", last[target] space
            if (programs) { print "COMMIT" delimiter; print last[final] >programs; if (close(programs)) exit 1 }
          }
          function refuse(reason) { print reason >(programs ? work "/refusal" : "/dev/stderr"); refused = 1; exit 1 }
          function note(remark) { if (programs && !noted[remark]++) print "note: " remark >"/dev/stderr" }
          function take(bytes) { at += bytes; return substr($0, at - bytes, bytes) }
          function newlines(sql) { gsub(/[^\n]+/, "", sql); return sql }

          function scan(  ahead, end) {
            ahead = substr($0, at, 200)
            end = index(ahead, delimiter)
            if (end == 1) { at += length(delimiter); end_statement() }
            else if (match(ahead, /^[ \t\r]+/)) add_space(take(RLENGTH))
            else if (ahead ~ /^(#|--([ \t\r]|$))/) add_space(read_comment(take(size)))
            # The server runs these comments, but for those with a version of MariaDB.
            else if (match(ahead, /^\/\*![0-9]*/) && ahead !~ /^...[19][0-9][0-9][0-9][0-9][0-9]/) { versioned = 1; add_space(take(RLENGTH)) }
            else if (versioned && ahead ~ /^\*\//) { versioned = 0; add_space(take(2)) }
            else if (ahead ~ /^\/\*/) { closer = "*/"; quoted = take(2) }
            else if (ahead ~ /^['"`]/) { closer = take(1); add_quoted(closer) }
            else if (!rows && word[count] == "AS" && match(ahead, /^[$][A-Za-z0-9_]*[$]/)) closer = quoted = take(RLENGTH)
            else if (match(ahead, /^[A-Za-z0-9_$@\200-\377]+/)) add_token(take(end && end <= RLENGTH ? end - 1 : RLENGTH))
            else add_token(take(1))
          }
          function scan_quoted(  ahead, end, backslash) {
            ahead = substr($0, at, 500)
            end = index(ahead, closer)
            backslash = escapes && (closer == "'" || closer == "\"" && !ansi_quotes) ? index(ahead, "\\") : 0
            if (backslash && (!end || backslash < end)) return add_quoted(take(backslash + 1))
            if (!end) return add_quoted(take(400))
            if (length(closer) == 1 && substr($0, at + end, 1) == closer) return add_quoted(take(end + 1))
            add_quoted(take(end + length(closer) - 1))
            if (closer == "*/") add_space(quoted ~ /^..M?!/ || !count && !rows && !versioned ? " " newlines(read_comment(quoted)) : quoted)
            else if (!rows) { add_token(quoted); word[count] = closer }
            closer = quoted = ""
          }
          function add_quoted(part) { if (rows && closer != "*/") put_value(part); else quoted = quoted part }
          function add_space(part) { if (rows) put_value(part); else space = space part }
          function add_token(part) {
            if (rows) return add_row_token(part)
            text[++count] = part; word[count] = toupper(part); gap[count] = space; space = ""
            if (word[count] ~ /^VALUES?$/ && word[1] ~ /^(INSERT|REPLACE)$/) { put_statement(""); rows = 1; depth = 0 }
          }
          function end_statement() {
            if (rows) put_value(delimiter); else if (count) put_statement(delimiter); else { printf "%s", newlines(space); space = "" }
            rows = hidden = versioned = 0
          }
          # If the body of a trigger, an event or a routine ends in a comment, mysqldump puts the end of the statement into that comment.
          function end_after_comment() {
            if (!sub(versioned ? " [*]/ ?;;+\n$" : " ;;+\n$", versioned ? "\n*/" : "\n", space)) return
            end_statement(); add_space("\n")
          }
          function put_statement(end) {
            skipped = !mend_statement()
            printf "%s", skipped ? newlines(joined(target)) : before joined(target) end
            if (programs && !skipped && is_program) print before joined(final) end >programs
            count = 0; space = before = ""; split("", text); split("", word); split("", is_database)
          }
          function joined(database,  i, sql) {
            for (i = 1; i <= count; i++) sql = sql gap[i] (!(i in is_database) ? text[i] : word[i] ~ /^["`]$/ ? word[i] database word[i] : database)
            return sql space
          }

          function put_value(part) { if (!skipped && !hidden) printf "%s", part; else if (index(part, "\n")) printf "%s", newlines(part) }
          # MariaDB dumps the values of generated columns, which MySQL refuses.
          function add_row_token(part) {
            if (part == "(" && ++depth == 1 || part == "," && depth == 1) {
              column = part == "(" ? 1 : column + 1
              hidden = 0; put_value(column in computed ? part "DEFAULT" : part); hidden = column in computed
              return
            }
            if (part == ")" && --depth == 0) hidden = 0
            put_value(part)
          }
          # Copies a block of rows at once, if only single quotes matter in it. Otherwise scan() takes that block.
          function copy_rows(  block, bare, open) {
            if (at <= slow_until || has_computed || delimiter != ";" || closer != "" && closer != "'") return 0
            block = substr($0, at, size - at < 65536 ? size - at : 65536)
            bare = closer block
            if (escapes) gsub(/\\./, "", bare)
            if (escapes && substr(bare, length(bare)) == "\\") block = substr(block, 1, length(block) - 1)
            gsub(/'[^']*'/, "", bare)
            open = index(bare, "'")
            if (open) bare = substr(bare, 1, open - 1)
            if (block == "" || bare ~ /["`#;\/]/ || index(bare "-", "--")) { slow_until = at + length(block); return 0 }
            closer = open ? "'" : ""
            if (!skipped) printf "%s", block
            at += length(block)
            return 1
          }
          AWK
          }

          # What happens to each statement. mend_statement() returns 0 for one that is left out.
          statement_rules() {
            cat <<'AWK'
          function name(i,  inner) {
            if (word[i] !~ /^['"`]$/) return text[i]
            inner = substr(text[i], 2, length(text[i]) - 2); gsub(word[i] word[i], word[i], inner)
            return inner
          }
          function remove(from, to) { for (; from <= to; from++) text[from] = word[from] = "" }
          function is_system(database) { return database ~ /^(mysql|sys|information_schema|performance_schema)$/ }

          # Only its comments say whether a dump is whole, and where it is from.
          function read_comment(comment,  found) {
            if (count || rows) return comment
            if (comment ~ /^-- (MySQL|MariaDB) dump [0-9]/) has_header = 1
            if (comment ~ /^-- Dump completed/) has_header = 0
            if (comment ~ /^-- Left out: /) note("l" substr(comment, 5))
            if (has_objects) return comment
            if (match(comment, /(Database|Source Schema) *: +[^ \r\n]+/) || match(comment, /: `[^`]+`/)) {
              found = substr(comment, RSTART, RLENGTH); sub(/^[^:]*: +/, "", found); gsub(/`/, "", found)
              if (!is_system(found)) source[found]
            }
            if (comment ~ /[Ss]erv/ && comment ~ /[Vv]ers/ && comment ~ /[ \t:](5\.[0-7]\.|[0-9.]+-MariaDB)/) is_older = 1
            if (comment ~ /[0-9]-MariaDB|Host: .*\.(rds\.amazonaws|ondigitalocean)\.com/)
              note("this server has MySQL's default sql_mode, which is strict and has ONLY_FULL_GROUP_BY; a program that depends on another must set it when it connects")
            if (comment ~ /Host: .*\.database\.azure\.com/) note("unlike at Azure, queries must spell the names of tables in the right case")
            return comment
          }

          function mend_statement(  verb, kind, i, object) {
            verb = word[1]; is_program = has_computed = 0; split("", computed)
            if (verb == "SET") return is_program = mend_set()
            if (verb == "USE") { current = name(2); has_use = 1; if (!is_system(current)) source[current]; return 0 }
            if (verb ~ /^(FLUSH|CHANGE|RESET|STOP)$/ || (verb " " word[2]) ~ /^(START (SLAVE|REPLICA)|CREATE TABLESPACE)$/) return 0
            if (verb ~ /^(GRANT|REVOKE)$/ || verb ~ /^(CREATE|ALTER|DROP|RENAME)$/ && word[2] ~ /^(USER|ROLE)$/) return leave_out_users()
            if (verb ~ /^(CREATE|ALTER|DROP)$/) { i = find_kind(); kind = word[i] } else if (verb ~ /^(INSERT|REPLACE)$/) i = 1
            for (object = i + 1; word[object] ~ /^(IF|NOT|EXISTS|IGNORE|DELAYED|LOW_PRIORITY|INTO)$/;) object++
            if (kind ~ /^(DATABASE|SCHEMA)$/) return is_program = mend_database(verb, object)
            if (is_system(current)) return leave_out_users()
            if (kind == "SEQUENCE") refuse("line " NR ": MySQL has no sequences; replace " name(object) " with an AUTO_INCREMENT column, and dump again")
            # A server with the mode ANSI, as DigitalOcean's, writes names in double quotes.
            if (i && word[object] == "\"" && !ansi_quotes) use_backticks()
            if (verb == "CREATE") choose(word[object + 1] == "." ? name(object) : current)
            if (i && word[object + 1] == ".") object += 2
            is_program = kind ~ /^(VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY)$/
            if (i == 1) find_computed(object)
            else mend_collations(verb == "CREATE")
            if (verb == "CREATE" && kind == "TABLE") mend_table(object)
            # mysqldump repeats the semicolon that a trigger was sent with, where it is an error.
            if (word[count] == ";") remove(count, count)
            find_databases(is_program ? tolower(kind) " " name(object) : "")
            if (verb == "CREATE" && kind == "VIEW") mend_view(name(object))
            return 1
          }
          # mysqldump creates a stand-in for each view, then the views by name. One with CHECK OPTION cannot be created on a stand-in, so it gets
          # that option at the end of the dump.
          function mend_view(view,  id, settings) {
            if (word[2] == "VIEW" && gap[1] ~ /!50001 $/) { stand_in[view]; stand_ins++; return }
            if (view in stand_in) { delete stand_in[view]; stand_ins-- }
            if (!stand_ins || word[count] != "OPTION") return
            id = "@view" ++deferred
            before = before "SET " id "_set = @@character_set_client, " id "_collation = @@collation_connection;"
            settings = "\nSET character_set_client = " id "_set, collation_connection = " id "_collation;"
            text[1] = "CREATE OR REPLACE"
            last[target] = last[target] settings joined(target) ";"
            if (final != target) last[final] = last[final] settings joined(final) ";"
            remove(count - 2 - (word[count - 2] != "WITH"), count)
          }
          function leave_out_users() { note("users and grants are left out: the agent's user owns everything, and is the only one"); return 0 }

          # Drops the definer on its way, so that the object belongs to whoever loads it.
          function find_kind(  i, end) {
            for (i = 2; i <= count; i++) {
              if (word[i] ~ /^(TABLE|INDEX|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY|DATABASE|SCHEMA|SEQUENCE)$/) return i
              if (word[i] != "DEFINER" || word[i + 1] != "=") continue
              for (end = i + 2; end < count && word[end + 1] !~ /^(SQL|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|AGGREGATE|JSON)$/;) end++
              if (keeps_definers) i = end; else remove(i, end)
            }
            return 0
          }
          function use_backticks(  i, inner) {
            for (i = 1; i <= count; i++) if (word[i] == "\"") { inner = name(i); gsub(/`/, "``", inner); text[i] = "`" inner "`"; word[i] = "`" }
          }

          function mend_set(  i) {
            if (word[2] ~ /^(@@)?(GLOBAL|PERSIST|PERSIST_ONLY)$/) return 0
            if (word[2] ~ /^(PASSWORD|DEFAULT)$/) return leave_out_users()
            for (i = 2; i <= count; i++) {
              if (word[i] ~ /^(@@)?(SQL_LOG_BIN|SQL_REQUIRE_PRIMARY_KEY|INNODB_STRICT_MODE)$/) return 0
              if (word[i] ~ /^@OLD_(CHARACTER_SET_CLIENT|FOREIGN_KEY_CHECKS)$/) has_saved = word[i + 1] == "="
              if (word[i + 1] != "=") continue
              if (word[i] ~ /^(@@)?SQL_MODE$/) mend_mode(i + 2)
              if (word[i] !~ /^(@@)?TIME_ZONE$/ || word[i + 2] !~ /^['"]$/ || toupper(name(i + 2)) ~ /^([-+]|SYSTEM$)/) continue
              # The server knows no zones by name. Only events set theirs between DELIMITER lines.
              if (toupper(name(i + 2)) ~ /^(ETC\/)?(UTC|GMT)$/) text[i + 2] = "'+00:00'"
              else if (delimiter != ";") { note("events of the time zone " name(i + 2) " now run in UTC; check their schedules"); text[i + 2] = "'+00:00'" }
            }
            mend_collations(0)
            return 1
          }
          function mend_mode(i,  modes, total, m, kept) {
            if (word[i] ~ /^['"]$/) {
              total = split(toupper(name(i)), modes, ",")
              for (m = 1; m <= total; m++) {
                if (modes[m] ~ /^(DB2|MAXDB|MSSQL|MYSQL323|MYSQL40|ORACLE|POSTGRESQL|EMPTY_STRING_IS_NULL|SIMULTANEOUS_ASSIGNMENT|TIME_ROUND_FRACTIONAL)$/)
                  note("MySQL has no sql_mode " modes[m] "; check the routines and triggers that were written for it")
                else if (modes[m] !~ /^(NO_AUTO_CREATE_USER|NO_(FIELD|KEY|TABLE)_OPTIONS|IGNORE_BAD_TABLE_OPTIONS)$/) kept = kept "," modes[m]
              }
              text[i] = "'" substr(kept, 2) "'"
            }
            escapes = kept !~ /NO_BACKSLASH_ESCAPES/; ansi_quotes = kept ~ /ANSI/
          }

          function mend_database(verb, i,  database, options) {
            if (verb == "DROP") return 0
            database = word[i] ~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/ ? current : name(i)
            if (is_system(database)) return 0
            mend_collations(1)
            if (verb == "ALTER") {
              if (word[i] !~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/) text[i] = word[i + 1] == "CHARSET" ? "DEFAULT" : ""
              if (programs) printf "" >(work "/has-collation")
              return 1
            }
            if (!has_use) current = database
            source[database]
            for (; i <= count; i++) {
              if (word[i] ~ /^(SET|CHARSET|COLLATE)$/) options = options (word[i] == "COLLATE" ? " COLLATE " : " CHARACTER SET ") text[i + 1 + (word[i + 1] == "=")]
            }
            options_of[database] = options
            return 0
          }
          # The first database in which something is created becomes the agent's.
          function choose(database) {
            has_objects = 1
            if (database == "" || database == chosen) return
            if (chosen != "") refuse("the dump has several databases, and an agent has one; dump only one of them: " chosen ", " database)
            source[chosen = database]
            if (options_of[chosen] == "") return
            before = "ALTER DATABASE" options_of[chosen] delimiter
            printf "" >(work "/has-collation")
          }

          # Marks where the old name of the database qualifies another name. If a table or an alias has that name too, the place decides.
          function find_databases(program,  i, is_table, level, lists_tables, is_call, after_list) {
            for (i = 1; i <= count; i++) if (word[i] != "'" && name(i) in source && word[i + 1] != ".") is_table[name(i)]
            for (i = 1; i <= count; i++) {
              if (program) note_names(program, i)
              after_list = lists_tables[level + 0] && word[i - 1] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE|[,(])$/
              if (word[i] == "(") { lists_tables[++level] = after_list; is_call[level] = word[i - 1] ~ /^(EXTRACT|TRIM|SUBSTR(ING)?|MID)$/ }
              else if (word[i] == ")") level--
              else if (word[i] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE)$/) lists_tables[level + 0] = !is_call[level] && word[i - 1] != "KEY"
              else if (word[i] ~ /^(SELECT|WHERE|ON|SET|GROUP|ORDER|HAVING|;)$/) lists_tables[level + 0] = 0
              if (word[i + 1] != "." || word[i - 1] == "." || !(name(i) in source)) continue
              if (!(name(i) in is_table) || after_list || word[i + 3] ~ /^[.(]$/ || word[i - 1] == "ON" && word[i + 3] == "FOR" ||
                word[i - 1] ~ /^(INTO|TABLES?|TRUNCATE|VIEW|TRIGGER|EVENT|CALL|REFERENCES|EXISTS)$/) is_database[i]
            }
          }
          function note_names(program, i,  old) {
            if (name(i) == "mysql" && word[i + 1] == ".") note("the " program " uses mysql." name(i + 2) ", which the agent's user cannot")
            if (word[i] !~ /^['"]$/) return
            for (old in source) {
              if (old != final && (name(i) == old || index(text[i], old ".") || index(text[i], old "`.")))
                note("the " program " has '" old "' in a string; if that means the database, change it to '" final "'")
            }
          }
          AWK
          }

          # Where the tables and collations of MariaDB and older servers differ.
          table_rules() {
            cat <<'AWK'
          function mend_collations(is_definition,  i, old, new, level, casts) {
            for (i = 2; i <= count; i++) {
              if (word[i] == "(") casts[++level] = word[i - 1] ~ /^(CAST|CONVERT)$/
              if (word[i] == ")") level--
              if (word[i] ~ /^['"`]$/ && word[i - 1 - (word[i - 1] == "=")] != "COLLATE") continue
              old = tolower(name(i))
              # Their default collation is not MySQL's of today.
              if (old == "utf8mb4" && is_older && is_definition && !casts[level] && word[i - 1 - (word[i - 1] == "=")] ~ /^(SET|CHARSET)$/ &&
                word[i + 1] !~ /^(COLLATE|BINARY)$/) text[i] = text[i] " COLLATE utf8mb4_general_ci"
              if (old !~ /^utf8(mb[34])?_.*(uca1400|nopad)_/) continue
              if (old ~ /^utf8mb4/) new = "utf8mb4_0900_" (old ~ /bin$/ ? "bin" : old ~ /cs$/ ? "as_cs" : old ~ /as_ci$/ ? "as_ci" : "ai_ci")
              else new = old ~ /ci$/ ? "utf8mb3_unicode_520_ci" : "utf8mb3_bin"
              text[i] = new
              note("MariaDB's collation " old " became " new ", which may compare trailing spaces and rare letters differently")
            }
          }

          function mend_table(object,  table, i, level, position, field, type, engine) {
            table = name(object)
            if (word[object + 1] != "(") return
            for (i = object + 1; i <= count; i++) {
              if (word[i] == "(") level++
              if (word[i] == ")" && !--level) break
              if (level > 1) continue
              if (word[i] ~ /^[(,]$/) {
                type = word[i + 1] ~ /^(PRIMARY|UNIQUE|KEY|INDEX|CONSTRAINT|FOREIGN|FULLTEXT|SPATIAL|CHECK)$/ ? "" : word[i + 2]
                if (type != "") { position++; field = tolower(name(i + 1)); mend_type(i + 2) }
              }
              # MariaDB numbers constraints within each table, while MySQL needs names that are unique in the database.
              if (word[i] == "CONSTRAINT" && name(i + 1) ~ /^(CONSTRAINT_)?[0-9]+$/ && is_older) remove(i + 1, i + 1)
              if (type != "" && word[i] == "DEFAULT") mend_default(type, i + 1)
              if (type != "" && word[i] == "AS") generated[table, position] = generated[table, field "`"] = has_generated[table] = 1
            }
            columns_of[table] = position
            for (; i <= count && word[i] != "SELECT"; i++) {
              if (word[i] == "ENGINE" && word[i + 1] == "=" && (engine = word[i + 2]) == "ARIA") { text[i + 2] = engine = "INNODB"; note("MariaDB's Aria tables became InnoDB tables") }
              if (word[i] == "WITH" && word[i + 1] == "SYSTEM") { remove(i, i + 2); note("the table " table " has only its present rows, because MySQL has no system versioning") }
              if (word[i] == "TABLESPACE") remove(i, i + 1 + (word[i + 1] == "="))
              if (word[i] ~ /^(DATA|INDEX)$/ && word[i + 1] == "DIRECTORY") remove(i, i + 2 + (word[i + 2] == "="))
              if (word[i + 1] != "=") continue
              if (toupper(name(i)) ~ /^ENCRYPT(ION|ED)$/ && toupper(name(i + 2)) ~ /^Y/) note("tables are not encrypted by the server here")
              if (toupper(name(i)) ~ /^(PAGE_CHECKSUM|TRANSACTIONAL|PAGE_COMPRESS(ED|ION_LEVEL)|ENCRYPT(ION|ED|ION_KEY_ID))$/ ||
                word[i] == "ROW_FORMAT" && (word[i + 2] == "PAGE" || word[i + 2] == "FIXED" && engine == "INNODB")) remove(i, i + 2)
            }
          }
          function mend_type(i) {
            if (word[i] !~ /^(UUID|INET[46])$/) return
            text[i] = word[i] == "UUID" ? "char(36)" : "varchar(45)"
            note("columns of MariaDB's type " word[i] " became " text[i] ", and sort as text")
          }
          # MySQL wants parentheses around an expression, and around any default of a text. Without them, it would drop the latter.
          function mend_default(type, i,  end, level) {
            if (word[i] ~ /^(\(|NULL)$/ || type ~ /^(DATETIME|TIMESTAMP)$/ && word[i] ~ /^(CURRENT_TIMESTAMP|NOW|LOCALTIME(STAMP)?)$/) return
            if (word[i + 1] != "(" && word[i] != "`" && type !~ /(TEXT|BLOB|JSON)$/) return
            end = i + (word[i] == "-" || word[i + 1] == "'")
            if (word[i + 1] == "(") do { end++; level += (word[end] == "(") - (word[end] == ")") } while (level && end < count)
            text[i] = "(" text[i]; text[end] = text[end] ")"
          }
          # Which values of each row of this INSERT belong to generated columns.
          function find_computed(object,  table, position, is_listed) {
            table = name(object); is_listed = word[object + 1] == "("
            if (!(table in has_generated)) return
            for (position = 1; position <= (is_listed ? (count - object) / 2 : columns_of[table]); position++) {
              if ((table, is_listed ? tolower(name(object + 2 * position)) "`" : position) in generated) computed[position] = has_computed = 1
            }
          }
          AWK
          }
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
        env:
        - name: "DATABASE_HOST"
          valueFrom:
            secretKeyRef:
              key: "host"
              name: "hello-mysql"
        - name: "DATABASE_NAME"
          valueFrom:
            secretKeyRef:
              key: "database"
              name: "hello-mysql"
        - name: "DATABASE_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "hello-mysql"
        - name: "DATABASE_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "hello-mysql"
        - name: "COPIES_KEPT"
          value: "30"
        - name: "COPY"
          value: "20260301T120000Z"
        - name: "BACKUPS_BYTES"
          value: "2147483648"
        - name: "DATABASE_PORT"
          valueFrom:
            secretKeyRef:
              key: "port"
              name: "hello-mysql"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        image: "registry/mysql:9"
        imagePullPolicy: "IfNotPresent"
        name: "copy"
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/backups"
          name: "backups"
      enableServiceLinks: false
      restartPolicy: "Never"
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "agent"
      terminationGracePeriodSeconds: 5
      volumes:
      - emptyDir:
          sizeLimit: "1Gi"
        name: "tmp"
      - name: "backups"
        persistentVolumeClaim:
          claimName: "hello-mysql-backups"
  ttlSecondsAfterFinished: 3600
