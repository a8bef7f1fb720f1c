---
apiVersion: "v1"
kind: "Secret"
metadata:
  annotations:
    mandala.network/create-once: "true"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql"
  namespace: "mandala-project-demo"
data:
  database: "YWdlbnQ="
  host: "aGVsbG8tbXlzcWw="
  password: "bWRiTkF2WnVHRVNvSUo3aGJxT0lzQVY0aVd0YTlxaDF5cDRpdWhSeGtyYQ=="
  port: "MzMwNg=="
  url: "bXlzcWw6Ly9hZ2VudDptZGJOQXZadUdFU29JSjdoYnFPSXNBVjRpV3RhOXFoMXlwNGl1aFJ4a3JhQGhlbGxvLW15c3FsOjMzMDYvYWdlbnQ="
  username: "YWdlbnQ="
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "mysql"
    port: 3306
    protocol: "TCP"
    targetPort: 3306
  selector:
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mysql"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  annotations:
    mandala.network/retain: "true"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql"
  namespace: "mandala-project-demo"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "5Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mysql"
    mandala.network/project: "demo"
  name: "hello-mysql"
  namespace: "mandala-project-demo"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/agent: "hello"
      mandala.network/component: "database"
      mandala.network/database: "mysql"
  serviceName: "hello-mysql"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "database"
        mandala.network/database: "mysql"
        mandala.network/project: "demo"
    spec:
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
          port=3306
          ask_for_use() {
            address=--host=127.0.0.1
            query "SELECT IF(COUNT(*), 'used', 'unused') $of_tables"
          }
          # Says in the log, every 30 seconds, that a new server is still unused. ENGINE-unused.sh before it defines $port and ask_for_use, which
          # prints "used" or "unused". Any other answer claims nothing. The first use removes the mark, and so ends these checks for good.
          mark=/data/unused

          # Probes and backups come and go, and a replica set talks to itself at 127.0.0.1. So only a client that stays counts.
          clients() {
            cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | while read -r _ here there state _; do
              case $here-$state in
                *0100007F:* | 00000000000000000000000001000000:*) ;;
                *:"$(printf %04X "$port")"-01) echo "$there" ;;
              esac
            done
          }

          watch_for_use() {
            set +e
            earlier=
            while sleep 30; do
              present=$(clients)
              answer=
              [ -n "$present" ] || answer=$(ask_for_use 2>/dev/null)
              for client in $present; do
                case $earlier in *"$client"*) answer=used ;; esac
              done
              earlier=$present
              case $answer in
                unused) echo 'mandala: this database is unused' ;;
                used)
                  rm -f "$mark"
                  echo 'mandala: this database is in use'
                  return ;;
              esac
            done
          }

          # Only a volume without data gets the mark, so neither an older database nor an imported one has it. The runtime makes a folder
          # for each volume that an image declares, as MongoDB's does.
          is_new_volume() {
            for entry in /data/*; do
              case $entry in
                /data/lost+found | /data/db | /data/configdb) ;;
                *) [ ! -e "$entry" ] || return 1 ;;
              esac
            done
          }
          if is_new_volume; then echo >"$mark" || true; fi
          if [ -e "$mark" ]; then watch_for_use & fi
          # Starts MySQL on an empty volume or on one with data. The password of the user is that of the Secret after each start, so that a new
          # Secret and a restart are a new password. The root account is shut: what needs it runs in the init file, which needs no password.
          for word in "$DATABASE_USER" "$DATABASE_PASSWORD" "$DATABASE_NAME"; do
            case $word in
              '' | *[!A-Za-z0-9]*)
                echo "the names and the password in the Secret of this database must be of letters and digits" >&2
                exit 1 ;;
            esac
          done

          data=/data/mysql
          if [ ! -d "$data" ]; then
            # Made under another name: a first start that was interrupted begins again.
            rm -rf "$data.new"
            mysqld --no-defaults --initialize-insecure --datadir="$data.new" --tmpdir=/tmp
            mv "$data.new" "$data"
          fi

          { setup_sql; echo "ALTER USER IF EXISTS 'root'@'localhost' ACCOUNT LOCK;"; } >/tmp/init.sql
          printf '[client]\nhost=127.0.0.1\nuser=%s\npassword=%s\n' "$DATABASE_USER" "$DATABASE_PASSWORD" >/tmp/client.cnf

          # A dump may need twice the size of a row for it, which the default limit of a statement would refuse.
          exec mysqld --no-defaults --datadir="$data" --tmpdir=/tmp --init-file=/tmp/init.sql --socket=/tmp/mysqld.sock --pid-file=/tmp/mysqld.pid \
            --bind-address='*' --port=3306 --mysqlx=OFF --secure-file-priv=NULL --local-infile=OFF --skip-name-resolve --disable-log-bin \
            --performance-schema=OFF --max-allowed-packet=1G --innodb-buffer-pool-size="$DATABASE_CACHE_BYTES"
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
        - name: "DATABASE_CACHE_BYTES"
          value: "268435456"
        image: "registry/mysql:9"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: 3306
          timeoutSeconds: 5
        name: "database"
        ports:
        - containerPort: 3306
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: 3306
          timeoutSeconds: 5
        resources:
          limits:
            memory: "1Gi"
          requests:
            cpu: "50m"
            memory: "1Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - "/bin/sh"
            - "-c"
            - |
              exec mysql --defaults-file=/tmp/client.cnf --connect-timeout=3 --batch --execute='SELECT 1' "$DATABASE_NAME" >/dev/null
          failureThreshold: 900
          periodSeconds: 2
          timeoutSeconds: 5
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/data"
          name: "data"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "agent"
      terminationGracePeriodSeconds: 60
      volumes:
      - emptyDir:
          sizeLimit: "1Gi"
        name: "tmp"
      - name: "data"
        persistentVolumeClaim:
          claimName: "hello-mysql"
