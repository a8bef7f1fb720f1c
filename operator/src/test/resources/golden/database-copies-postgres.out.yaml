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
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres-backups"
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
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres-copy"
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
        mandala.network/database: "postgres"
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
            mandala.network/database: "postgres"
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
              # What all PostgreSQL scripts begin with.
              export PGHOST="$DATABASE_HOST" PGUSER="$DATABASE_USER" PGPASSWORD="$DATABASE_PASSWORD" PGDATABASE="$DATABASE_NAME" PGCONNECT_TIMEOUT=20 PGSSLMODE=disable
              # Some of PostgreSQL's programs exit if their user has no name, and the public image has none for ours.
              if ! id -un >/dev/null 2>&1; then
                echo "postgres:x:$(id -u):$(id -g)::/tmp:/bin/false" >/tmp/passwd
                export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD=/tmp/passwd NSS_WRAPPER_GROUP=/etc/group
              fi
              # What a tenant has set for its user or database must not stop a dump or a load.
              unlimited='-c statement_timeout=0 -c lock_timeout=0 -c idle_in_transaction_session_timeout=0 -c default_transaction_read_only=off -c role=none'

              sql() { psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1 "$@"; }
              rows() { sql --tuples-only --no-align "$@"; }
              has_database() { # condition
                found=$(rows --dbname=postgres --command="SELECT count(*) FROM pg_database WHERE datname = '$PGDATABASE' AND $1") || exit
                [ "$found" = 1 ]
              }

              # Like pg_dumpall, but the agent's database comes first and has no name, so that psql loads it into any database of another host.
              # An installation's dump creates that database, because earlier releases give it to psql in an empty server.
              dump_server() {
                export PGOPTIONS="$unlimited"
                printf -- '--\n-- Mandala server dump\n--\n\n'
                pg_dumpall --roles-only --no-role-passwords --encoding=UTF8 --database=postgres
                rows --dbname=postgres --command="SELECT format('ALTER ROLE %I PASSWORD %L;', rolname, rolpassword) FROM pg_authid
                  WHERE rolpassword IS NOT NULL AND rolname <> current_user ORDER BY rolname"
                if has_database true; then
                  options=$(database_options)
                  if [ -n "${for_installation:-}" ]; then
                    printf 'CREATE DATABASE %s TEMPLATE template0 %s;\n\\connect %s\n' "$PGDATABASE" "$options" "$PGDATABASE"
                  else
                    printf -- "-- Options of the agent's database: %s\n" "$options"
                  fi
                  pg_dump --no-tablespaces
                  database_properties
                fi
                rows --dbname=postgres --command="SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2
                  AND datname !~ '^($PGDATABASE|template0|mandala_load_.*|mandala_restored|mandala_replaced)$' ORDER BY 1" >"$work/databases"
                while IFS= read -r PGDATABASE; do
                  case $PGDATABASE in
                    postgres | template1)
                      # Every server has these. 16384 is the first ID that initdb does not give.
                      used=$(rows --command='SELECT count(*) FROM pg_depend WHERE objid >= 16384')
                      [ "$used" != 0 ] || continue
                      printf '\\connect %s\n' "$PGDATABASE"
                      pg_dump --no-tablespaces
                      database_properties ;;
                    *) pg_dump --no-tablespaces --create ;;
                  esac
                done <"$work/databases"
                printf -- '\n--\n-- Mandala server dump complete\n--\n'
              }

              # The columns of pg_database differ between versions.
              database_options() {
                rows <<'SQL'
              SELECT translate(concat_ws(' ', format('ENCODING %L LC_COLLATE %L LC_CTYPE %L', pg_encoding_to_char(encoding), datcollate, datctype),
                CASE j->>'datlocprovider' WHEN 'c' THEN 'LOCALE_PROVIDER libc' WHEN 'b' THEN 'LOCALE_PROVIDER builtin BUILTIN_LOCALE' WHEN 'i' THEN 'LOCALE_PROVIDER icu ICU_LOCALE' END,
                quote_literal(coalesce(j->>'datlocale', j->>'daticulocale')), 'ICU_RULES ' || quote_literal(j->>'daticurules')), E'\r\n', '  ')
              FROM pg_database d, to_jsonb(d) j WHERE datname = current_database()
              SQL
              }

              # Prints the owner, comment, privileges and settings of $PGDATABASE as statements about whichever database psql is in.
              database_properties() {
                rows <<'SQL'
              \set this 'DATABASE :"DBNAME"'
              SELECT oid AS id FROM pg_database WHERE datname = current_database() \gset
              SELECT format(E'ALTER %1$s OWNER TO %2$s;\nALTER %1$s CONNECTION LIMIT %3$s;\nCOMMENT ON %1$s IS %4$L;', :'this', datdba::regrole, datconnlimit,
                shobj_description(oid, 'pg_database')) FROM pg_database WHERE oid = :id;
              SELECT format('REVOKE ALL ON %s FROM PUBLIC, %s;', :'this', datdba::regrole) FROM pg_database WHERE oid = :id AND datacl IS NOT NULL;
              SELECT format('GRANT %s ON %s TO %s %s;', privilege_type, :'this', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'),
                CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END) FROM pg_database, aclexplode(datacl) WHERE oid = :id;
              SELECT format('ALTER %s %s SET %I TO %s;', 'ROLE ' || nullif(setrole, 0)::regrole || ' IN', :'this', name,
                CASE WHEN name ~ '^(search_path|temp_tablespaces|\w+_preload_libraries)$' THEN
                  (SELECT coalesce(string_agg(quote_literal(coalesce(replace(part[1], '""', '"'), part[2])), ', '), '''''')
                   FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^,"\s]+)', 'g') part)
                ELSE quote_literal(value) END)
              FROM pg_db_role_setting, unnest(setconfig) setting, split_part(setting, '=', 1) name, substr(setting, length(name) + 2) value WHERE setdatabase = :id;
              SQL
              }

              # The built-in locale sorts alike in every image, so a new libc damages no index.
              create_cluster() ( # folder
                if initdb --help | grep -q builtin-locale; then set -- "$1" --locale-provider=builtin; fi
                initdb --username="$PGUSER" --encoding=UTF8 --locale=C.UTF-8 --auth=trust --pgdata "$@" >/dev/null
              )

              # Prints the start of a gzip file, by which its kind is known.
              head_of() { gzip -dc "$1" 2>/dev/null | head -c 2000 | tr -d '\0'; }

              # Prints a gzip file of SQL or with an archive of pg_dump as SQL.
              as_sql() { # file
                case $(head_of "$1") in
                  PGDMP* | toc.dat*) gzip -dc "$1" | pg_restore --create --no-tablespaces --file=- ;;
                  *) gzip -dc "$1" ;;
                esac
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
                  name: "hello-postgres"
            - name: "DATABASE_NAME"
              valueFrom:
                secretKeyRef:
                  key: "database"
                  name: "hello-postgres"
            - name: "DATABASE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "password"
                  name: "hello-postgres"
            - name: "DATABASE_USER"
              valueFrom:
                secretKeyRef:
                  key: "username"
                  name: "hello-postgres"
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
                  name: "hello-postgres"
            - name: "HOSTNAME"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.name"
            - name: "POD_IP"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            image: "registry/postgres:18"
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
              claimName: "hello-postgres-backups"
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
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres-backup-a7937b64"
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
        mandala.network/database: "postgres"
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
          # What all PostgreSQL scripts begin with.
          export PGHOST="$DATABASE_HOST" PGUSER="$DATABASE_USER" PGPASSWORD="$DATABASE_PASSWORD" PGDATABASE="$DATABASE_NAME" PGCONNECT_TIMEOUT=20 PGSSLMODE=disable
          # Some of PostgreSQL's programs exit if their user has no name, and the public image has none for ours.
          if ! id -un >/dev/null 2>&1; then
            echo "postgres:x:$(id -u):$(id -g)::/tmp:/bin/false" >/tmp/passwd
            export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD=/tmp/passwd NSS_WRAPPER_GROUP=/etc/group
          fi
          # What a tenant has set for its user or database must not stop a dump or a load.
          unlimited='-c statement_timeout=0 -c lock_timeout=0 -c idle_in_transaction_session_timeout=0 -c default_transaction_read_only=off -c role=none'

          sql() { psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1 "$@"; }
          rows() { sql --tuples-only --no-align "$@"; }
          has_database() { # condition
            found=$(rows --dbname=postgres --command="SELECT count(*) FROM pg_database WHERE datname = '$PGDATABASE' AND $1") || exit
            [ "$found" = 1 ]
          }

          # Like pg_dumpall, but the agent's database comes first and has no name, so that psql loads it into any database of another host.
          # An installation's dump creates that database, because earlier releases give it to psql in an empty server.
          dump_server() {
            export PGOPTIONS="$unlimited"
            printf -- '--\n-- Mandala server dump\n--\n\n'
            pg_dumpall --roles-only --no-role-passwords --encoding=UTF8 --database=postgres
            rows --dbname=postgres --command="SELECT format('ALTER ROLE %I PASSWORD %L;', rolname, rolpassword) FROM pg_authid
              WHERE rolpassword IS NOT NULL AND rolname <> current_user ORDER BY rolname"
            if has_database true; then
              options=$(database_options)
              if [ -n "${for_installation:-}" ]; then
                printf 'CREATE DATABASE %s TEMPLATE template0 %s;\n\\connect %s\n' "$PGDATABASE" "$options" "$PGDATABASE"
              else
                printf -- "-- Options of the agent's database: %s\n" "$options"
              fi
              pg_dump --no-tablespaces
              database_properties
            fi
            rows --dbname=postgres --command="SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2
              AND datname !~ '^($PGDATABASE|template0|mandala_load_.*|mandala_restored|mandala_replaced)$' ORDER BY 1" >"$work/databases"
            while IFS= read -r PGDATABASE; do
              case $PGDATABASE in
                postgres | template1)
                  # Every server has these. 16384 is the first ID that initdb does not give.
                  used=$(rows --command='SELECT count(*) FROM pg_depend WHERE objid >= 16384')
                  [ "$used" != 0 ] || continue
                  printf '\\connect %s\n' "$PGDATABASE"
                  pg_dump --no-tablespaces
                  database_properties ;;
                *) pg_dump --no-tablespaces --create ;;
              esac
            done <"$work/databases"
            printf -- '\n--\n-- Mandala server dump complete\n--\n'
          }

          # The columns of pg_database differ between versions.
          database_options() {
            rows <<'SQL'
          SELECT translate(concat_ws(' ', format('ENCODING %L LC_COLLATE %L LC_CTYPE %L', pg_encoding_to_char(encoding), datcollate, datctype),
            CASE j->>'datlocprovider' WHEN 'c' THEN 'LOCALE_PROVIDER libc' WHEN 'b' THEN 'LOCALE_PROVIDER builtin BUILTIN_LOCALE' WHEN 'i' THEN 'LOCALE_PROVIDER icu ICU_LOCALE' END,
            quote_literal(coalesce(j->>'datlocale', j->>'daticulocale')), 'ICU_RULES ' || quote_literal(j->>'daticurules')), E'\r\n', '  ')
          FROM pg_database d, to_jsonb(d) j WHERE datname = current_database()
          SQL
          }

          # Prints the owner, comment, privileges and settings of $PGDATABASE as statements about whichever database psql is in.
          database_properties() {
            rows <<'SQL'
          \set this 'DATABASE :"DBNAME"'
          SELECT oid AS id FROM pg_database WHERE datname = current_database() \gset
          SELECT format(E'ALTER %1$s OWNER TO %2$s;\nALTER %1$s CONNECTION LIMIT %3$s;\nCOMMENT ON %1$s IS %4$L;', :'this', datdba::regrole, datconnlimit,
            shobj_description(oid, 'pg_database')) FROM pg_database WHERE oid = :id;
          SELECT format('REVOKE ALL ON %s FROM PUBLIC, %s;', :'this', datdba::regrole) FROM pg_database WHERE oid = :id AND datacl IS NOT NULL;
          SELECT format('GRANT %s ON %s TO %s %s;', privilege_type, :'this', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'),
            CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END) FROM pg_database, aclexplode(datacl) WHERE oid = :id;
          SELECT format('ALTER %s %s SET %I TO %s;', 'ROLE ' || nullif(setrole, 0)::regrole || ' IN', :'this', name,
            CASE WHEN name ~ '^(search_path|temp_tablespaces|\w+_preload_libraries)$' THEN
              (SELECT coalesce(string_agg(quote_literal(coalesce(replace(part[1], '""', '"'), part[2])), ', '), '''''')
               FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^,"\s]+)', 'g') part)
            ELSE quote_literal(value) END)
          FROM pg_db_role_setting, unnest(setconfig) setting, split_part(setting, '=', 1) name, substr(setting, length(name) + 2) value WHERE setdatabase = :id;
          SQL
          }

          # The built-in locale sorts alike in every image, so a new libc damages no index.
          create_cluster() ( # folder
            if initdb --help | grep -q builtin-locale; then set -- "$1" --locale-provider=builtin; fi
            initdb --username="$PGUSER" --encoding=UTF8 --locale=C.UTF-8 --auth=trust --pgdata "$@" >/dev/null
          )

          # Prints the start of a gzip file, by which its kind is known.
          head_of() { gzip -dc "$1" 2>/dev/null | head -c 2000 | tr -d '\0'; }

          # Prints a gzip file of SQL or with an archive of pg_dump as SQL.
          as_sql() { # file
            case $(head_of "$1") in
              PGDMP* | toc.dat*) gzip -dc "$1" | pg_restore --create --no-tablespaces --file=- ;;
              *) gzip -dc "$1" ;;
            esac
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
              name: "hello-postgres"
        - name: "DATABASE_NAME"
          valueFrom:
            secretKeyRef:
              key: "database"
              name: "hello-postgres"
        - name: "DATABASE_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "hello-postgres"
        - name: "DATABASE_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "hello-postgres"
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
              name: "hello-postgres"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        image: "registry/postgres:18"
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
          claimName: "hello-postgres-backups"
  ttlSecondsAfterFinished: 3600
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres-restore-16eed6a9"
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
        mandala.network/database: "postgres"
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
          # What all PostgreSQL scripts begin with.
          export PGHOST="$DATABASE_HOST" PGUSER="$DATABASE_USER" PGPASSWORD="$DATABASE_PASSWORD" PGDATABASE="$DATABASE_NAME" PGCONNECT_TIMEOUT=20 PGSSLMODE=disable
          # Some of PostgreSQL's programs exit if their user has no name, and the public image has none for ours.
          if ! id -un >/dev/null 2>&1; then
            echo "postgres:x:$(id -u):$(id -g)::/tmp:/bin/false" >/tmp/passwd
            export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD=/tmp/passwd NSS_WRAPPER_GROUP=/etc/group
          fi
          # What a tenant has set for its user or database must not stop a dump or a load.
          unlimited='-c statement_timeout=0 -c lock_timeout=0 -c idle_in_transaction_session_timeout=0 -c default_transaction_read_only=off -c role=none'

          sql() { psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1 "$@"; }
          rows() { sql --tuples-only --no-align "$@"; }
          has_database() { # condition
            found=$(rows --dbname=postgres --command="SELECT count(*) FROM pg_database WHERE datname = '$PGDATABASE' AND $1") || exit
            [ "$found" = 1 ]
          }

          # Like pg_dumpall, but the agent's database comes first and has no name, so that psql loads it into any database of another host.
          # An installation's dump creates that database, because earlier releases give it to psql in an empty server.
          dump_server() {
            export PGOPTIONS="$unlimited"
            printf -- '--\n-- Mandala server dump\n--\n\n'
            pg_dumpall --roles-only --no-role-passwords --encoding=UTF8 --database=postgres
            rows --dbname=postgres --command="SELECT format('ALTER ROLE %I PASSWORD %L;', rolname, rolpassword) FROM pg_authid
              WHERE rolpassword IS NOT NULL AND rolname <> current_user ORDER BY rolname"
            if has_database true; then
              options=$(database_options)
              if [ -n "${for_installation:-}" ]; then
                printf 'CREATE DATABASE %s TEMPLATE template0 %s;\n\\connect %s\n' "$PGDATABASE" "$options" "$PGDATABASE"
              else
                printf -- "-- Options of the agent's database: %s\n" "$options"
              fi
              pg_dump --no-tablespaces
              database_properties
            fi
            rows --dbname=postgres --command="SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2
              AND datname !~ '^($PGDATABASE|template0|mandala_load_.*|mandala_restored|mandala_replaced)$' ORDER BY 1" >"$work/databases"
            while IFS= read -r PGDATABASE; do
              case $PGDATABASE in
                postgres | template1)
                  # Every server has these. 16384 is the first ID that initdb does not give.
                  used=$(rows --command='SELECT count(*) FROM pg_depend WHERE objid >= 16384')
                  [ "$used" != 0 ] || continue
                  printf '\\connect %s\n' "$PGDATABASE"
                  pg_dump --no-tablespaces
                  database_properties ;;
                *) pg_dump --no-tablespaces --create ;;
              esac
            done <"$work/databases"
            printf -- '\n--\n-- Mandala server dump complete\n--\n'
          }

          # The columns of pg_database differ between versions.
          database_options() {
            rows <<'SQL'
          SELECT translate(concat_ws(' ', format('ENCODING %L LC_COLLATE %L LC_CTYPE %L', pg_encoding_to_char(encoding), datcollate, datctype),
            CASE j->>'datlocprovider' WHEN 'c' THEN 'LOCALE_PROVIDER libc' WHEN 'b' THEN 'LOCALE_PROVIDER builtin BUILTIN_LOCALE' WHEN 'i' THEN 'LOCALE_PROVIDER icu ICU_LOCALE' END,
            quote_literal(coalesce(j->>'datlocale', j->>'daticulocale')), 'ICU_RULES ' || quote_literal(j->>'daticurules')), E'\r\n', '  ')
          FROM pg_database d, to_jsonb(d) j WHERE datname = current_database()
          SQL
          }

          # Prints the owner, comment, privileges and settings of $PGDATABASE as statements about whichever database psql is in.
          database_properties() {
            rows <<'SQL'
          \set this 'DATABASE :"DBNAME"'
          SELECT oid AS id FROM pg_database WHERE datname = current_database() \gset
          SELECT format(E'ALTER %1$s OWNER TO %2$s;\nALTER %1$s CONNECTION LIMIT %3$s;\nCOMMENT ON %1$s IS %4$L;', :'this', datdba::regrole, datconnlimit,
            shobj_description(oid, 'pg_database')) FROM pg_database WHERE oid = :id;
          SELECT format('REVOKE ALL ON %s FROM PUBLIC, %s;', :'this', datdba::regrole) FROM pg_database WHERE oid = :id AND datacl IS NOT NULL;
          SELECT format('GRANT %s ON %s TO %s %s;', privilege_type, :'this', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'),
            CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END) FROM pg_database, aclexplode(datacl) WHERE oid = :id;
          SELECT format('ALTER %s %s SET %I TO %s;', 'ROLE ' || nullif(setrole, 0)::regrole || ' IN', :'this', name,
            CASE WHEN name ~ '^(search_path|temp_tablespaces|\w+_preload_libraries)$' THEN
              (SELECT coalesce(string_agg(quote_literal(coalesce(replace(part[1], '""', '"'), part[2])), ', '), '''''')
               FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^,"\s]+)', 'g') part)
            ELSE quote_literal(value) END)
          FROM pg_db_role_setting, unnest(setconfig) setting, split_part(setting, '=', 1) name, substr(setting, length(name) + 2) value WHERE setdatabase = :id;
          SQL
          }

          # The built-in locale sorts alike in every image, so a new libc damages no index.
          create_cluster() ( # folder
            if initdb --help | grep -q builtin-locale; then set -- "$1" --locale-provider=builtin; fi
            initdb --username="$PGUSER" --encoding=UTF8 --locale=C.UTF-8 --auth=trust --pgdata "$@" >/dev/null
          )

          # Prints the start of a gzip file, by which its kind is known.
          head_of() { gzip -dc "$1" 2>/dev/null | head -c 2000 | tr -d '\0'; }

          # Prints a gzip file of SQL or with an archive of pg_dump as SQL.
          as_sql() { # file
            case $(head_of "$1") in
              PGDMP* | toc.dat*) gzip -dc "$1" | pg_restore --create --no-tablespaces --file=- ;;
              *) gzip -dc "$1" ;;
            esac
          }
          write_load_files() {
          cat >postgres-statements.pl <<'END_OF_FILE'
          # Splits the SQL on standard input where psql would. It holds one statement or one row at a time, and needs no more than perl-base.
          use strict;
          use warnings;

          # The dump says whether a backslash escapes in a plain string.
          our $standard_strings = 1;
          my ($line, $windows, $text, $shape, @quoted) = ('');

          sub fail { print STDERR "@_\n"; exit 1 }

          sub read_line {
            $line = <STDIN> // return 0;
            if ($. == 1) {
              $line =~ s/\A\xef\xbb\xbf//;
              # pg_dump begins so. If its own line ends have a CR, Windows has put one before every LF, also inside values.
              $windows = $line eq "--\r\n";
            }
            $line =~ s/\r\n\z/\n/ if $windows;
            return 1;
          }

          # Reads on to the end of a string, a quoted name or a comment. The function says whether a match of the pattern is that end.
          sub read_until {
            my ($pattern, $is_end) = @_;
            my $read = '';
            while (1) {
              my $from = pos($line) // 0;
              while ($line =~ /$pattern/gc) {
                return $read . substr($line, $from, pos($line) - $from) if $is_end->($1);
              }
              $read .= substr($line, $from);
              read_line() or fail('the dump is cut off: it ends inside a string or a comment');
            }
          }

          sub read_quoted {
            my ($quote) = @_;
            my $escapes = $quote eq "'" && (!$standard_strings || substr($text, -2) =~ /(?:\A|[^\w\x80-\xff])[eE]\z/);
            my $pattern = $escapes ? qr/(\\.|''?)/s : $quote eq "'" ? qr/(''?)/ : $quote eq '"' ? qr/(""?)/ : qr/(\Q$quote\E)/;
            return $quote . read_until($pattern, sub { $_[0] eq $quote });
          }

          # A semicolon ends nothing inside parentheses, or inside a routine's BEGIN ATOMIC.
          sub is_complete {
            return 0 if ($shape =~ tr/(//) > ($shape =~ tr/)//);
            return 1 if $shape !~ /\A\s*create\s+(?:or\s+replace\s+)?(?:function|procedure)\b.*?\bbegin\s+atomic\b(.*)/is;
            my ($body, $depth) = ($1, 1);
            1 while $body =~ s/\([^()]*\)/ /g;
            $depth += lc eq 'case' ? 1 : -1 for $body =~ /(?<![\w.])(case|end)\b/gi;
            return $depth <= 0;
          }

          # Returns the next comment line, psql command or statement, and nothing at the end. The shape of a statement has single spaces, no
          # comments and no semicolon, and a number in place of each string ('0') and quoted name ("1"). So a pattern sees only keywords there.
          sub next_item {
            ($text, $shape, @quoted) = ('', '');
            my ($first, $is_insert, $command);
            while (1) {
              if ((pos($line) // 0) >= length $line) {
                next if read_line();
                $line = '';
                return if $text eq '';
                $text .= "\n;";
                last;
              }
              if ($text eq '') {
                next if $line =~ /\G\s+/gca;
                return {comment => $1} if $line =~ /\G--[ ]?([^\r\n]*)/gc;
                $first = $.;
                # Rows are most of a dump, and nothing looks at their values.
                if ($line =~ /\G(INSERT INTO [\w.]*)/gci) { ($text, $shape, $is_insert) = ($1, $1, 1) }
              }
              if ($is_insert && $standard_strings && $line =~ m{\G((?:[^'"\$;\\/-]+|(?<![eE])'[^']*'){1,1000})}gc) { $text .= $1 }
              elsif ($line =~ m{\G([^'"\$;\\/-]+)}gc) { $text .= $1; $shape .= $1 }
              elsif ($line =~ /\G(['"]|(?<![\w\x80-\xff])\$(?:[A-Za-z_\x80-\xff][\w\x80-\xff]*)?\$)/gc) {
                my $quoted = read_quoted("$1");
                $text .= $quoted;
                next if $is_insert;
                push @quoted, $quoted;
                $shape .= $quoted =~ /\A"/ ? qq("$#quoted") : "'$#quoted'";
              }
              elsif ($line =~ /\G(--[^\r\n]*)/gc) { $text .= $1 }
              elsif ($line =~ m{\G/\*}gc) {
                my $depth = 1;
                my $comment = '/*' . read_until(qr{(/\*|\*/)}, sub { !($depth += $_[0] eq '/*' ? 1 : -1) });
                if ($text ne '') { $text .= $comment; $shape .= ' ' }
              }
              elsif ($line =~ /\G(\\[^\r\n]*)/gc) { $command = $1; last }
              elsif ($line =~ /\G;/gc) { $text .= ';'; last if $is_insert || is_complete(); $shape .= ';' }
              elsif ($line =~ /\G(.)/gcs) { $text .= $1; $shape .= $1 }
            }
            $shape =~ s/\s+/ /ga;
            $shape =~ s/ \z//;
            return {text => $text, shape => $shape, command => $command, line => $first};
          }

          # Turns a part of the last statement's shape back into SQL.
          sub sql_of { return $_[0] =~ s/['"](\d+)['"]/$quoted[$1]/gr }

          # What a name or a plain string in that shape stands for.
          sub value_of {
            my $sql = sql_of($_[0]);
            my ($quote, $inside) = $sql =~ /\A(['"])(.*).\z/s or return $sql =~ tr/A-Z/a-z/r;
            return $inside =~ s/$quote$quote/$quote/gr;
          }

          # Passes on the rows that follow COPY ... FROM stdin.
          sub pass_rows {
            while (my $row = <STDIN>) {
              $row =~ s/\r\n\z/\n/ if $windows;
              print $row;
              next if length $row > 4 || $row !~ /\A\\\.\r?\n?\z/;
              print "\n";
              return;
            }
            fail('the dump is cut off: it ends inside the rows of a table');
          }

          1;
          END_OF_FILE
          cat >postgres-load.pl <<'END_OF_FILE'
          # Turns a dump into a script for psql that touches nothing in use. Each database goes into a new one beside the others, and missing roles
          # are created. What changes existing roles waits for the transaction that swaps the databases, which the caller commits.
          # It runs in the folder of the other files. Environment: PGUSER, PGDATABASE, UNUSED (the comment of a role that may be dropped) and
          # EXTENSIONS (those that the server has, between spaces).
          use strict;
          use warnings;
          require './postgres-statements.pl';
          our $standard_strings;

          my $NAME = qr/"\d+"|[\w\x80-\xff\$]+/;
          my $NAMES = qr/$NAME(?: ?, ?$NAME)*/;
          my $ROLE = qr/(?:role|user(?! mapping )|group)/i;
          my $THIS_USER = qr/current_user|current_role|session_user/i;
          my $ABSENT = 'undefined_object OR undefined_table OR undefined_column OR undefined_function OR undefined_file OR invalid_schema_name OR invalid_parameter_value';
          # A dump of one database does not say what its roles may do, but these are the same wherever they exist.
          my %ATTRIBUTES = (postgres => 'SUPERUSER', supabase_admin => 'SUPERUSER', service_role => 'BYPASSRLS');

          my (@databases, %database_named, $current, @early_settings);
          # Of each role, whether the dump defines it.
          my %roles;
          my (%admins, @role_statements);
          my ($is_own, $is_server, $unfinished_dumps, $is_restricted, $in_transaction, $in_drops, $lacks_extension) = (0) x 7;
          my ($session_user, $last_position) = ('', '');

          sub literal { return "E'" . ($_[0] =~ s/(['\\])/$1$1/gr) . "'" }
          sub identifier { return '"' . ($_[0] =~ s/"/""/gr) . '"' }
          sub block { return 'DO ' . literal("BEGIN $_[0] END") . ";\n" }
          sub say_line { return '\warn ' . substr(literal($_[0] =~ tr/\r\n/  /r), 1) . "\n" }
          sub note { print say_line("note: $_[0]") }

          # The first words of a statement, without its values.
          sub title { return substr(sql_of($_[0] =~ s/ ?(?:[(']| (?:as|with|password|values) ).*//ir), 0, 100) }

          # A statement of another host may name what only that host has. Mandala's own dumps load whole or not at all.
          sub optional {
            my ($sql, $shape, $kind) = @_;
            return "$sql\n" if $is_own || $shape =~ /(?<!:):[\w'"]/;
            return block('EXECUTE ' . literal($sql) . "; EXCEPTION WHEN $ABSENT THEN RAISE INFO '$kind: %: %', " . literal(title($shape)) . ', SQLERRM;');
          }

          # Takes the role as the shape has it. In quotes, most keywords are names like any other.
          sub need_role {
            my ($word, $creation) = @_;
            my $role = value_of($word);
            return if $word =~ /\A(?:all|default|user|$THIS_USER)\z/i || $role =~ /\A(?:pg_.*|public|none)\z/;
            my $is_known = exists $roles{$role};
            $roles{$role} ||= defined $creation;
            return if $is_known;
            my $name = identifier($role);
            $creation //= "CREATE ROLE $name " . ($ATTRIBUTES{$role} // '');
            print "RESET SESSION AUTHORIZATION;\n" if $session_user;
            print block('IF to_regrole(' . literal($name) . ') IS NULL THEN EXECUTE ' . literal($creation) . "; COMMENT ON ROLE $name IS '$ENV{UNUSED}'; END IF;");
            print $session_user;
          }

          sub need_roles_of {
            local $_ = shift;
            my @lists = (
              /\Aalter .* owner to ($NAME)\z/i,
              /\A(?:grant|alter default privileges) .* to (?:group )?($NAMES)/i,
              /\A(?:revoke|alter default privileges) .* from (?:group )?($NAMES)/i,
              /\A(?:grant|revoke) .* granted by ($NAME)/i,
              /\Aalter default privileges .*?\bfor (?:role|user) ($NAMES)/i,
              /\A(?:create|alter) policy (?:(?! rename )[^(])* to ($NAMES)/i,
              /\Acreate (?:schema .*?\bauthorization|user mapping (?:if not exists )?for) ($NAME)/i,
              /\Aset (?:session authorization|role) ('\d+'|$NAME)\z/i);
            need_role($_) for map { split / ?, ?/ } @lists;
          }

          # A role that this load has made gets its rights at once: a materialized view is filled with those of its owner.
          sub change_role {
            my ($shape, $role) = @_;
            my $sql = sql_of($shape) . ';';
            push @role_statements, optional($sql, $shape, 'left out');
            return if !defined $role;
            print block('IF shobj_description(to_regrole(' . literal(identifier($role)) . "), 'pg_authid') = '$ENV{UNUSED}' THEN EXECUTE " . literal($sql)
              . '; END IF; EXCEPTION WHEN OTHERS THEN NULL;');
          }

          # An image has few of libc's locales. ICU sorts nearly as they do.
          sub create_database {
            my ($name, $options) = @_;
            my $database = $database_named{$name} = {name => $name, staged => 'mandala_load_' . (@databases + 1)};
            push @databases, $database;
            my $create = "CREATE DATABASE $database->{staged} TEMPLATE template0";
            if (!$options) {
              print "$create;\n";
              return $database;
            }
            my ($encoding) = $options =~ /\b(ENCODING\W+\w+')/i;
            my ($locale) = $options =~ /\b(?:LOCALE|LC_COLLATE)[ =]+'([^']*)'/i;
            my $language = ($locale // '') =~ /\A([a-z]{2,3})[_-]([A-Z]{2})\b/ ? "$1-$2" : ($locale // '') =~ /\A(?:C|POSIX)\b/ ? '' : 'und';
            my $lacks = "This server lacks the locale " . ($locale // '') . " of database $name";
            my $ctype = !$encoding || $encoding =~ /UTF8/i ? 'C.UTF-8' : 'C';
            $encoding //= '';
            # Before version 15, all locales were libc's. Without that word, the template's provider would sort by code point.
            if (defined $locale && $options !~ /\b(?:LOCALE_PROVIDER|ICU_LOCALE|BUILTIN_LOCALE)\b/i) {
              print "SELECT CASE WHEN :SERVER_VERSION_NUM >= 150000 THEN 'LOCALE_PROVIDER libc' ELSE '' END AS mandala_provider \\gset\n";
              $options .= ' :mandala_provider';
            }
            print "\\set ON_ERROR_STOP off\n$create $options;\n";
            print "\\if :ERROR\n$create $encoding LOCALE_PROVIDER icu ICU_LOCALE '$language' LOCALE '$ctype';\n\\if :ERROR\n\\else\n",
              say_line("note: $lacks. Its text sorts by ICU's $language, which can differ at spaces and punctuation."), "\\endif\n\\endif\n" if $language;
            print "\\set ON_ERROR_STOP on\n\\if :ERROR\n$create $encoding LOCALE_PROVIDER libc LOCALE '$ctype';\n",
              say_line("note: $lacks. Its text sorts by code point."), "\\endif\n";
            return $database;
          }

          sub leave_database {
            fail('the dump is cut off: it does not commit its transaction') if $in_transaction;
            return if !$current;
            print say_line('at: the end of the dump'), "RESET SESSION AUTHORIZATION;\nRESET ALL;\n";
            print "\\include properties.sql\n" if $current->{keeps_properties};
            print "\\include postgres-adapt.sql\n" if !$is_own && $current->{has_objects};
            ($current, $session_user, $standard_strings) = (undef, '', 1);
          }

          sub enter_database {
            my ($database) = @_;
            return if $current && $current == $database;
            leave_database();
            print "\\connect $database->{staged}\n";
            ($current, $in_drops) = ($database, !$database->{visits}++);
          }

          # Without CREATE DATABASE or \connect, a dump is of the agent's database, and has none of its settings.
          sub need_database {
            return if $current;
            enter_database(create_database($ENV{PGDATABASE}));
            print @early_settings;
            $current->{keeps_properties} = 1;
          }

          sub read_comment {
            local $_ = shift;
            if (/\A(Mandala server|PostgreSQL database|PostgreSQL database cluster) dump( complete)?\z/) {
              $unfinished_dumps += $2 ? -1 : 1;
              $is_own ||= $1 eq 'Mandala server';
              $is_server ||= $1 ne 'PostgreSQL database';
            }
            enter_database(create_database($ENV{PGDATABASE}, "$1")) if $is_own && /\AOptions of the agent's database: (.*)/;
            $in_drops = 0 if /\AName: .*; Type: (?!DATABASE)/;
          }

          sub run_command {
            my ($item) = @_;
            my ($command, $arguments) = $item->{command} =~ /\A\\(\w*)\s*(.*?)\s*\z/;
            fail("line $item->{line} has a command of psql where pg_dump writes none") if $is_restricted && $command ne 'unrestrict';
            my $unquoted = $arguments =~ s/'(?:[^'\\]|\\.)*'|"[^"]*"/_/gr;
            fail("line $item->{line} has a second command of psql; put each on a line of its own") if $command ne 'copy' && $unquoted =~ /\\/;
            if ($command =~ /\A(un)?restrict\z/) { $is_restricted = !$1 }
            elsif ($command =~ /\Ac(?:onnect)?\z/) {
              my ($name) = $arguments =~ /\A(?:-reuse-previous=on )?("(?:[^"]|"")*"|[^\s;]*)/;
              $name = $name =~ s/\A"|"\z//gr =~ s/""/"/gr;
              $name = $1 =~ s/\\(.)/$1/gr if $name =~ /\Adbname='?(.*?)'?\z/;
              enter_database($database_named{$name} // create_database($name)) if $name !~ /\A-?\z/;
            }
            elsif ($item->{command} =~ /\A\\(?:q?echo|timing|pset|encoding SQL_ASCII|(?:un)?set\s+(?:ON_ERROR_STOP|AUTOCOMMIT))\b/) { return }
            elsif ($command =~ /\A(?:set|unset|encoding|gset|gexec|if|elif|else|endif)\z/ || $command eq 'copy' && $unquoted =~ /\A[^\s(]+\s*(?:\([^()]*\)\s*)?from\s+stdin\b/i) {
              fail("line $item->{line} has backticks, whose program an import cannot run") if $unquoted =~ /`/;
              need_database();
              print "$item->{text}$item->{command}\n";
              pass_rows() if $command eq 'copy';
            }
            else { fail("line $item->{line} has psql's command \\$command, which an import cannot run") }
          }

          # Handles what concerns roles, databases and the server. Returns false for any other statement.
          sub run_on_server {
            my ($text, $shape) = @_;
            local $_ = $shape;
            return 1 if /\A(?:drop (?:database|$ROLE) |(?:create|alter|drop) tablespace |(?:grant|revoke|comment|security label) .*?\bon tablespace )/i;
            return 1 if /\A(?:update pg_catalog\.pg_database |set (?:default_tablespace|default_with_oids) |alter database $NAME (?:rename|set tablespace) )/i;
            if (/\Aalter system /i || !$is_own && /\Aalter (?:database|$ROLE) .* set ($NAME) /i && value_of($1) =~ /_preload_libraries\z/) {
              print say_line('left out: ' . title($shape) . ': the server might not start or accept connections with it');
            }
            elsif (/\Acreate database ($NAME)(?: with)?(.*)/i) {
              my ($name, $options) = (value_of($1), $2);
              $options =~ s/ (?:template|tablespace|owner)\b ?=? ?$NAME//gi;
              create_database($name, sql_of($options)) if !$database_named{$name};
              # Earlier releases saved an installation's databases with pg_dumpall.
              $is_own ||= $is_server && $roles{$ENV{PGUSER}} && $name eq $ENV{PGDATABASE};
            }
            elsif (/\A((?:alter|(?:grant|revoke|comment|security label) (?:.*? )?on|alter $ROLE $NAME in) database ):?($NAME)(.*)/i) {
              my ($before, $name, $after) = ($1, value_of($2), $3);
              need_database() if !$database_named{$name};
              need_role($1) if $before =~ /\Aalter $ROLE ($NAME) in /i;
              need_roles_of($shape);
              print optional(sql_of($before . ($database_named{$name} // $current)->{staged} . $after) . ';', $shape, 'left out');
            }
            elsif (/\Acreate $ROLE ($NAME)/i) { need_role($1, $text) }
            elsif (/\Aalter $ROLE ($NAME) (set |reset )?/i) {
              my ($word, $role, $is_setting) = ($1, value_of($1), $2);
              need_role($word);
              # The Secret says how its user logs in.
              change_role($shape, $is_setting ? undef : $role) if $is_setting || $role ne $ENV{PGUSER} && $word !~ /\A$THIS_USER\z/;
            }
            elsif (/\A(?:grant|revoke(?: \w+ option for)?) ($NAMES) (?:to|from) ($NAME)/i) {
              my ($granted, $member) = ($1, value_of($2));
              need_role($_) for split / ?, ?/, $granted;
              # A grantor that is no admin of the role was the first superuser of its server. Here that is this user.
              $shape =~ s/( granted by ($NAME))/$admins{value_of($granted)}{value_of($2)} || !$is_server ? $1 : ''/ie;
              $admins{value_of($granted)}{$member} = 1 if / admin option/i;
              need_roles_of($shape);
              change_role($shape, $member);
            }
            elsif (/\A(?:(?:comment|security label) (?:.*? )?on role|(?:grant|revoke) .* on parameter) /i) {
              need_roles_of($shape);
              change_role($shape);
            }
            else { return 0 }
            return 1;
          }

          sub create_extension {
            my ($text, $shape, $extension) = @_;
            if (!$is_own && index(" $ENV{EXTENSIONS} ", " $extension ") < 0) {
              $lacks_extension = 1;
              print say_line("extension: $extension");
              return;
            }
            # Some hosts leave their schema of extensions out of a dump.
            print 'CREATE SCHEMA IF NOT EXISTS ', sql_of($1), ";\n" if $shape =~ / schema ($NAME)/i && value_of($1) !~ /\Apg_/;
            print "$text\n";
          }

          # Rows that go into a table frozen are written once. Otherwise the first index to be built writes every page again.
          sub copy_rows {
            my ($text, $shape) = @_;
            my ($table) = map { sql_of($_) } $shape =~ /\Acopy ($NAME\.$NAME) \(.*\) from stdin\z/i;
            if (!$table || $in_transaction || $session_user) {
              print "$text\n";
              return pass_rows();
            }
            print "SELECT (relkind = 'r' AND NOT relhastriggers AND pg_relation_size(oid) = 0)::text AS is_new FROM pg_class WHERE oid = ", literal($table),
              "::regclass \\gset\nBEGIN;\n\\if :is_new\nTRUNCATE ONLY $table;\n\\endif\n", sql_of($shape), " (FREEZE :is_new);\n";
            pass_rows();
            print "COMMIT;\n";
          }

          # The rows of a table that a missing extension would have made stay in a plain one.
          sub copy_rows_without_extension {
            my ($text, $shape) = @_;
            my ($schema, $table, $columns) = map { sql_of($_) } $shape =~ /\Acopy ($NAME)\.($NAME) \((.*?)\) from /i or return copy_rows($text, $shape);
            my $stand_in = "current_setting('mandala.stand_in') = 'true'";
            my $typed = $columns =~ s/("(?:[^"]|"")*"|[^,\s]+)/$1 text/gr;
            print block("PERFORM set_config('mandala.stand_in', (to_regclass(" . literal("$schema.$table") . ") IS NULL)::text, false);
              IF $stand_in THEN CREATE SCHEMA IF NOT EXISTS $schema; CREATE TABLE $schema.$table ($typed); END IF;");
            copy_rows($text, $shape);
            print block("IF NOT $stand_in THEN RETURN; ELSIF EXISTS (SELECT FROM $schema.$table) THEN RAISE INFO 'note: %', "
              . literal("The rows of $schema.$table are in a plain table, because its extension is missing.") . "; ELSE DROP TABLE $schema.$table; END IF;");
          }

          sub run_in_database {
            my ($text, $shape) = @_;
            local $_ = $shape;
            if (/\A(?:set |reset |select pg_catalog\.set_config ?\()/i) {
              $standard_strings = value_of($1) =~ /\A(?:on|true)\z/ if /\Aset standard_conforming_strings ?(?:=|to) ?(\S+)/i;
              need_roles_of($shape);
              $session_user = /\Aset/i ? "$text\n" : '' if /\A(?:re)?set (?:session authorization|role)\b/i;
              # Older servers lack it.
              $text = block("$text EXCEPTION WHEN undefined_object THEN NULL;") if /\Aset transaction_timeout /i;
              push @early_settings, "$text\n" if !$current;
              print "$text\n";
              return;
            }
            need_database();
            # pg_dump --clean begins by taking apart what a new database lacks.
            return if $in_drops && /\A(?:drop |alter .* drop |select pg_catalog\.lo_unlink)/i;
            return if $in_drops && $unfinished_dumps && /\Acreate or replace view .* as select null::/i;
            $in_drops = 0 if !/\A(?:begin|commit)\b/i;
            $in_transaction = /\A(?:begin|start)/i if /\A(?:begin|start transaction|commit|end|rollback(?!.* to ))\b/i;
            $current->{has_objects} = 1 if /\A(?:create |select pg_catalog\.lo_create)/i;
            $current->{has_tables} = 1 if /\Acreate (?:unlogged )?table /i;
            need_roles_of($shape);
            if (/\Acopy .* from stdin\b/i) { $lacks_extension ? copy_rows_without_extension($text, $shape) : copy_rows($text, $shape) }
            elsif (/\Acreate extension (?:if not exists )?($NAME)/i) { create_extension($text, $shape, value_of($1)) }
            elsif (/\Acreate schema ($NAME)\z/i && value_of($1) eq 'public') { print "CREATE SCHEMA IF NOT EXISTS public;\n" }
            # Only a superuser can own these, and the owner has no effect on them.
            elsif (/\Aalter (?:event trigger|foreign data wrapper) $NAME owner to /i) {
              print block('EXECUTE ' . literal($text) . "; EXCEPTION WHEN insufficient_privilege OR undefined_object THEN NULL;");
            }
            elsif (/\A(?:grant|revoke|comment|security label|alter default privileges) |\Aalter .* owner to $NAME\z/i) { print optional($text, $shape, 'absent') }
            elsif (/\Acreate subscription /i) { print optional($text, $shape, 'left out') }
            elsif ($lacks_extension && /\Aselect pg_catalog\.setval/i) { print optional($text, $shape, 'absent') }
            # No row and no rule about rows is left out: a table, a constraint or a policy that needs a missing extension fails the load.
            elsif ($lacks_extension && /\A(?:create (?:or replace )?(?:view|materialized view|function|procedure|trigger|event trigger|index|server|user mapping|foreign table)|refresh|alter publication) /i) {
              print optional($text, $shape, 'left out');
            }
            else { print "$text\n" }
          }

          sub run_statement {
            my ($item) = @_;
            my ($text, $shape) = @$item{qw(text shape)};
            my $is_insert = $shape =~ /\Ainsert /i;
            return print $text, "\n" if $is_insert && $last_position eq $shape;
            $last_position = $shape;
            print say_line("at: line $item->{line}" . ($is_insert ? ' or later' : '') . ', ' . title($shape));
            run_on_server($text, $shape) or run_in_database($text, $shape);
          }

          # The only database with tables is the agent's, whatever it was called.
          sub choose_names {
            my $agents = $database_named{$ENV{PGDATABASE}};
            my @used = grep { $_->{has_tables} } @databases;
            if (!$is_own && @used == 1 && $used[0]{name} ne $ENV{PGDATABASE}) {
              note("The database $used[0]{name} is called $ENV{PGDATABASE} here.") if $is_server;
              @databases = grep { $_ != $agents } @databases if $agents;
              $used[0]{name} = $ENV{PGDATABASE};
            }
            elsif (!$agents) {
              note("DATABASE_URL names the database $ENV{PGDATABASE}, which the dump lacks. Connect to one of these: " . join(', ', map { $_->{name} } @used) . '.') if @used;
              create_database($ENV{PGDATABASE}) if $is_server;
            }
            return grep { $_->{has_objects} || $_->{name} !~ /\A(?:postgres|template1)\z/ } @databases;
          }

          sub swap {
            my @loaded = @_;
            # A session cannot rename its own database.
            my $outside = (grep { $_->{name} eq 'postgres' } @loaded) ? 'mandala_load_0' : 'postgres';
            print "CREATE DATABASE $outside TEMPLATE template0;\n" if $outside ne 'postgres';
            print "\\connect $outside\nRESET ALL;\nBEGIN;\nSET synchronous_commit = on;\n\\set is_server ", ($is_server ? 'on' : 'off'), "\n";
            print "CREATE TEMP TABLE loaded_databases (staged text, name text);\nCREATE TEMP TABLE loaded_roles (name text, is_defined boolean);\n";
            print "INSERT INTO loaded_databases VALUES ('$_->{staged}', ", literal($_->{name}), ");\n" for @loaded;
            print 'INSERT INTO loaded_roles VALUES (', literal($_), ', ', ($roles{$_} ? 'true' : 'false'), ");\n" for keys %roles;
            print "\\include postgres-roles.sql\n", @role_statements, "\\include postgres-swap.sql\n";
          }

          while (my $item = next_item()) {
            if (defined $item->{comment}) { read_comment($item->{comment}) }
            elsif (defined $item->{command}) { run_command($item) }
            else { run_statement($item) }
          }
          fail("the dump is cut off: it lacks its last comment, which ends with 'dump complete'") if $unfinished_dumps > 0;
          need_database() if !@databases && !$is_server;
          note('The dump does not name its locale, so text sorts by code point, with Z before a. A dump by pg_dump --create or --format=custom names it.')
            if $current && $current->{keeps_properties};
          leave_database();
          swap(choose_names());
          END_OF_FILE
          cat >postgres-adapt.sql <<'END_OF_FILE'
          -- Gives a database of another host what it had around it there, or says what differs. It runs in that database, after its dump.
          DO $do$
          DECLARE
            path text;
            missing text;
            former_user oid;
            names text;
            each record;
          BEGIN
            SET LOCAL search_path = pg_catalog;
            -- Keeps the dump's event triggers quiet.
            SET LOCAL session_replication_role = replica;

            FOR each IN
              SELECT evtname FROM pg_event_trigger JOIN pg_proc p ON p.oid = evtfoid WHERE pronamespace = to_regnamespace('_heroku') AND evtenabled <> 'D'
            LOOP
              EXECUTE format('ALTER EVENT TRIGGER %I DISABLE', each.evtname);
            END LOOP;
            IF FOUND THEN
              RAISE INFO 'note: Heroku''s event triggers are disabled, because they need its roles. DROP SCHEMA _heroku CASCADE removes them.';
            END IF;

            -- Hosts put the schema of extensions on the path outside the database. Without it, citext compares like text.
            SELECT substr(setting, length('search_path=') + 1) INTO path
            FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) setting
            WHERE datname = current_database() AND setrole = 0 AND setting LIKE 'search\_path=%';
            path := coalesce(path, '"$user", public');
            PERFORM set_config('search_path', path, true);
            SELECT string_agg(DISTINCT quote_ident(nspname), ', ') INTO missing
            FROM pg_extension JOIN pg_namespace n ON n.oid = extnamespace WHERE nspname <> ALL (current_schemas(true));
            IF missing IS NOT NULL THEN
              PERFORM set_config('search_path', path || ', ' || missing, true);
              EXECUTE format('ALTER DATABASE %I SET search_path FROM CURRENT', current_database());
              RAISE INFO 'note: The database''s search_path now ends with %, where its extensions are. A program that sets its own path must name that too.', missing;
            END IF;
            SET LOCAL search_path = pg_catalog;

            -- The program made its tables as their owner, and will make the next ones as this user. The owner's views and functions need those too.
            SELECT relowner INTO former_user FROM pg_class
            WHERE relkind IN ('r', 'p') AND relnamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
            GROUP BY relowner ORDER BY count(*) FILTER (WHERE relnamespace = to_regnamespace('public')) DESC, count(*) DESC, relowner LIMIT 1;
            IF pg_get_userbyid(former_user) <> current_user AND NOT EXISTS (SELECT FROM pg_default_acl WHERE pg_get_userbyid(defaclrole) = current_user) THEN
              FOR each IN SELECT * FROM (VALUES ('r', 'TABLES'), ('S', 'SEQUENCES'), ('f', 'FUNCTIONS'), ('T', 'TYPES'), ('n', 'SCHEMAS')) kinds (code, kind) LOOP
                EXECUTE concat(
                  format('ALTER DEFAULT PRIVILEGES GRANT ALL ON %s TO %s;', each.kind, former_user::regrole),
                  (SELECT format('ALTER DEFAULT PRIVILEGES REVOKE ALL ON %s FROM PUBLIC;', each.kind) FROM pg_default_acl
                   WHERE defaclrole = former_user AND defaclobjtype::text = each.code AND defaclnamespace = 0),
                  (SELECT string_agg(format('ALTER DEFAULT PRIVILEGES %s GRANT %s ON %s TO %s;', 'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace,
                     privilege_type, each.kind, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')), '')
                   FROM pg_default_acl, aclexplode(defaclacl) WHERE defaclrole = former_user AND defaclobjtype::text = each.code));
              END LOOP;
            END IF;

            SELECT string_agg(oid::regclass::text, ', ' ORDER BY oid) INTO names FROM pg_class WHERE relrowsecurity;
            IF names IS NOT NULL THEN
              RAISE INFO 'note: Policies do not limit the superuser %. Use SET ROLE or another user where they must, for %.', current_user,
                regexp_replace(names, '^(.{150}[^,]*),.*', '\1 and others');
            END IF;
          END
          $do$;
          END_OF_FILE
          cat >postgres-roles.sql <<'END_OF_FILE'
          -- Begins the transaction that makes a load visible. The dump's statements about roles follow it.
          SELECT set_config('mandala.unused', :'unused', true), set_config('mandala.is_server', :'is_server', true);
          DO $do$
          DECLARE
            unused text := current_setting('mandala.unused');
            made text;
            each record;
          BEGIN
            SELECT string_agg(name, ', ' ORDER BY name) INTO made FROM loaded_roles JOIN pg_roles r ON rolname = name
            WHERE NOT is_defined AND shobj_description(r.oid, 'pg_authid') = unused;
            IF made IS NOT NULL THEN
              RAISE INFO 'note: The dump names roles that it does not define, so they were created without a login: %. ALTER ROLE ... LOGIN PASSWORD gives one.', made;
            END IF;
            FOR each IN SELECT name FROM loaded_roles JOIN pg_roles r ON rolname = name WHERE shobj_description(r.oid, 'pg_authid') = unused LOOP
              EXECUTE format('COMMENT ON ROLE %I IS NULL', each.name);
            END LOOP;
            IF NOT current_setting('mandala.is_server')::boolean THEN
              RETURN;
            END IF;

            -- The dump of a server says all that its roles have, so they begin with nothing.
            FOR each IN
              SELECT roleid::regrole, member::regrole, grantor::regrole FROM pg_auth_members
              WHERE NOT (roleid::regrole::text ~ '^pg_' AND member::regrole::text ~ '^pg_')
            LOOP
              EXECUTE format('REVOKE %s FROM %s GRANTED BY %s CASCADE', each.roleid, each.member, each.grantor);
            END LOOP;
            IF to_regclass('pg_parameter_acl') IS NOT NULL THEN
              FOR each IN SELECT DISTINCT parname, grantee FROM pg_parameter_acl, aclexplode(paracl) WHERE pg_get_userbyid(grantee) <> current_user LOOP
                EXECUTE format('REVOKE ALL ON PARAMETER %I FROM %s CASCADE', each.parname, coalesce(nullif(each.grantee, 0)::regrole::text, 'PUBLIC'));
              END LOOP;
            END IF;
            FOR each IN SELECT rolname, rolvaliduntil, rolname IN (SELECT name FROM loaded_roles) AS stays FROM pg_roles WHERE rolname !~ '^pg_' LOOP
              EXECUTE format('ALTER ROLE %1$I RESET ALL; COMMENT ON ROLE %1$I IS NULL', each.rolname);
              CONTINUE WHEN each.rolname = current_user;
              EXECUTE format('ALTER ROLE %I NOLOGIN PASSWORD NULL CONNECTION LIMIT -1 %s', each.rolname,
                CASE WHEN each.rolvaliduntil IS NOT NULL THEN 'VALID UNTIL ''infinity''' END);
              -- It can be dropped once the old databases are gone.
              IF NOT each.stays THEN
                EXECUTE format('COMMENT ON ROLE %I IS %L', each.rolname, unused);
              END IF;
            END LOOP;
          END
          $do$;
          END_OF_FILE
          cat >postgres-swap.sql <<'END_OF_FILE'
          -- Ends the transaction that makes a load visible: the loaded databases take the names of those that they replace.
          DO $do$
          DECLARE
            each record;
          BEGIN
            -- pg_dumpall takes these for granted, with the comments that initdb gave them.
            FOR each IN
              SELECT staged, shobj_description(old.oid, 'pg_database') AS comment
              FROM loaded_databases JOIN pg_database old ON old.datname = name JOIN pg_database new ON new.datname = staged
              WHERE name IN ('postgres', 'template1') AND shobj_description(new.oid, 'pg_database') IS NULL
            LOOP
              EXECUTE format('COMMENT ON DATABASE %I IS %L', each.staged, each.comment);
            END LOOP;
            -- The dump of a server replaces all that such a dump would hold.
            FOR each IN
              SELECT oid, datname FROM pg_database
              WHERE datname IN (SELECT name FROM loaded_databases)
                OR current_setting('mandala.is_server')::boolean AND datallowconn AND datname !~ '^(postgres|template[01]|mandala_load_.*)$'
            LOOP
              -- Renaming keeps new clients out, and waits five seconds for the others. Closing the database instead would outlast a crash.
              FOR attempt IN 1..12 LOOP
                BEGIN
                  PERFORM pg_stat_clear_snapshot();
                  PERFORM pg_terminate_backend(pid) FROM pg_stat_activity WHERE datid = each.oid;
                  EXECUTE format('ALTER DATABASE %I RENAME TO mandala_load_old_%s', each.datname, each.oid);
                  EXIT;
                EXCEPTION WHEN object_in_use THEN
                  IF attempt = 12 THEN
                    RAISE;
                  END IF;
                END;
              END LOOP;
            END LOOP;
            FOR each IN SELECT * FROM loaded_databases LOOP
              EXECUTE format('ALTER DATABASE %I RENAME TO %I', each.staged, each.name);
              IF each.name = 'template1' THEN
                ALTER DATABASE template1 IS_TEMPLATE true;
              END IF;
            END LOOP;
          END
          $do$;
          END_OF_FILE
          }
          # The one load. Databases are loaded beside those in use, and swapped in one transaction with the changes of roles: a failure changes nothing.
          unused='mandala: made by a load, and not in use'

          restore_copy() {
            command -v perl >/dev/null || fail "the provider's image of PostgreSQL has no perl, which a load needs"
            # Not in $work: a full volume of backups must not keep a backup from loading.
            cd "$(mktemp -d)" || exit
            write_load_files
            export PGOPTIONS="$unlimited -c synchronous_commit=off -c pg_stat_statements.track=none"
            clean_up
            trap 'clean_up_patiently' EXIT
            reserve 48 || fail "$(print_no_room_for_load)"
            if has_database datallowconn; then PGCLIENTENCODING=UTF8 database_properties; fi >properties.sql
            extensions=$(rows --dbname=postgres --command="SELECT string_agg(name, ' ') FROM pg_available_extensions")
            {
              checked as_sql "$copy" | UNUSED=$unused EXTENSIONS=$extensions perl postgres-load.pl || exit
              [ -e "$failed" ] || printf 'COMMIT;\n\\warn committed\n'
            } 2>reading.log | sql --dbname=postgres --set=unused="$unused" --set=VERBOSITY=terse --file=- >/dev/null 2>loading.log || true
            grep -aqx committed loading.log || fail "$(print_failure)"
            print_notes >&2
          }

          # A load that fills the volume can crash the server, which then needs room to recover. Its start deletes this file.
          reserve() { # mebibytes
            sql --dbname=postgres <<SQL
          SELECT current_setting('data_directory') || '/mandala_reserve' AS file \\gset
          COPY (SELECT repeat('x', 1023) FROM generate_series(1, $1 * 1024)) TO :'file';
          SQL
          }

          clean_up_patiently() {
            for _ in $(seq 24); do
              if clean_up 2>/dev/null; then return; fi
              sleep 5
            done
            note "Databases called mandala_load_... are left. The next restore drops them."
          }

          # Drops what a load has replaced, or what one that failed or was killed has made.
          clean_up() {
            reserve 0 || return
            leftovers=$(rows --dbname=postgres --command="SELECT datname FROM pg_database WHERE datname ~ '^mandala_(load_\w+|restored|replaced)$'") || return
            for database in $leftovers; do
              sql --dbname=postgres --set=name="$database" >/dev/null <<'SQL' || return
          SELECT datistemplate AS is_template, oid IN (SELECT subdbid FROM pg_subscription) AS subscribes FROM pg_database WHERE datname = :'name' \gset
          \if :is_template
            ALTER DATABASE :name IS_TEMPLATE false;
          \endif
          \if :subscribes
            \connect :name
            SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname), format('ALTER SUBSCRIPTION %I SET (slot_name = NONE)', subname), format('DROP SUBSCRIPTION %I', subname)
            FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database() \gexec
            \connect postgres
          \endif
          DROP DATABASE :name WITH (FORCE);
          SQL
            done
            # A role that still owns something stays.
            sql --dbname=postgres --set=ON_ERROR_STOP=0 --set=unused="$unused" >/dev/null 2>&1 <<'SQL'
          SELECT format('DROP ROLE %I', rolname) FROM pg_roles WHERE shobj_description(oid, 'pg_authid') = :'unused' ORDER BY oid DESC \gexec
          SQL
          }

          missing_extensions() { sed -n 's/^extension: //p' loading.log | sort -u | paste -sd , | sed 's/,/, /g'; }

          print_no_room_for_load() {
            echo "The volume needs room for the old data and the new, and the server needs memory for the largest row." \
              "'mandala agent set ${DATABASE_HOST%-*}' raises databases.postgres.size and databases.postgres.memory."
          }

          # Either the dump could not be read, or psql stopped and so broke the pipe.
          print_failure() {
            error=$(tail -n 5 loading.log | sed -nE '/^psql:/!d; /^psql:[^ ]* (INFO|NOTICE|WARNING): /d; s/^psql:[^ ]* (ERROR:  )?//; s/ at character [0-9]+$//; p' | head -n 3 | cut -c 1-300)
            if ! grep -av -m 3 -e 'Broken pipe' -e '^$' -e 'I/O error' reading.log; then
              printf 'PostgreSQL cannot load this dump, at %s: %s\n' "$(sed -n 's/^at: //p' loading.log | tail -n 1)" "$error"
              if grep -aqE 'No space left|server closed the connection' loading.log; then print_no_room_for_load; fi
              [ -z "$(missing_extensions)" ] || echo "This server lacks the extensions $(missing_extensions). Dump without what needs them, as with pg_dump --exclude-table."
            fi
          }

          print_notes() {
            [ -z "$(missing_extensions)" ] || note "This server lacks these extensions, so they were left out: $(missing_extensions)."
            sed -E 's/^psql:[^ ]* INFO:  //' loading.log | awk '
              !/^(note|left out|absent): / || seen[$0]++ { next }
              /^note: / { print }
              /^left out: / && ++left_out <= 8 { list = list "note: Left out: " substr($0, 11, 200) ".\n" }
              /^absent: / && !absent++ { first = substr($0, 9, 200) }
              END {
                printf "%s", list
                if (left_out > 8) print "note: " left_out - 8 " more statements were left out like these."
                if (absent) print "note: Grants, owners and comments of objects that do not exist here were left out, " absent " in all. The first is " first "."
              }'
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
              name: "hello-postgres"
        - name: "DATABASE_NAME"
          valueFrom:
            secretKeyRef:
              key: "database"
              name: "hello-postgres"
        - name: "DATABASE_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "hello-postgres"
        - name: "DATABASE_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "hello-postgres"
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
              name: "hello-postgres"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        image: "registry/postgres:18"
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
          claimName: "hello-postgres-backups"
  ttlSecondsAfterFinished: 3600
