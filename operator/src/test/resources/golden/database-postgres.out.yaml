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
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres"
  namespace: "mandala-project-demo"
data:
  database: "YWdlbnQ="
  host: "aGVsbG8tcG9zdGdyZXM="
  password: "bWRiTkF2WnVHRVNvSUo3aGJxT0lzQVY0aVd0YTlxaDF5cDRpdWhSeGtyYQ=="
  port: "NTQzMg=="
  sslmode: "ZGlzYWJsZQ=="
  url: "cG9zdGdyZXNxbDovL2FnZW50Om1kYk5Bdlp1R0VTb0lKN2hicU9Jc0FWNGlXdGE5cWgxeXA0aXVoUnhrcmFAaGVsbG8tcG9zdGdyZXM6NTQzMi9hZ2VudA=="
  username: "YWdlbnQ="
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "postgres"
    port: 5432
    protocol: "TCP"
    targetPort: 5432
  selector:
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "postgres"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  annotations:
    mandala.network/retain: "true"
    mandala.network/database-version: "18"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres"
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
    mandala.network/database: "postgres"
    mandala.network/project: "demo"
  name: "hello-postgres"
  namespace: "mandala-project-demo"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/agent: "hello"
      mandala.network/component: "database"
      mandala.network/database: "postgres"
  serviceName: "hello-postgres"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "database"
        mandala.network/database: "postgres"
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
          port=5432
          # 16384 is the first ID that initdb does not give.
          ask_for_use() {
            for name in "$PGDATABASE" postgres; do
              used=$(rows --host=127.0.0.1 --dbname="$name" --command="SELECT EXISTS (SELECT FROM pg_depend WHERE objid >= 16384)
                OR EXISTS (SELECT FROM pg_database WHERE oid >= 16384 AND datname <> '$PGDATABASE')") || return
              [ "$used" = f ] || { echo used; return; }
            done
            echo unused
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
          # Starts PostgreSQL with the password of the Secret. Its user is a superuser, which CREATE EXTENSION vector needs.
          case $PGUSER$PGPASSWORD$PGDATABASE in
            *[!A-Za-z0-9]*)
              echo "the names and the password in the Secret of this database must be of letters and digits" >&2
              exit 1 ;;
          esac
          alone() { echo "$2" | postgres --single -D "$1" -c exit_on_error=on postgres >/dev/null; }

          data=/data/postgres
          if [ ! -d "$data" ]; then
            # Made under another name: a first start that was interrupted begins again.
            rm -rf "$data.new"
            create_cluster "$data.new"
            alone "$data.new" "CREATE DATABASE $PGDATABASE"
            mv "$data.new" "$data"
          fi
          # Kubernetes may have opened the folder to the group, and process IDs repeat in containers.
          chmod 700 "$data"
          rm -f "$data/postmaster.pid"
          # A load has set this room aside for the recovery from a full volume.
          rm -f "$data/mandala_reserve"
          alone "$data" "ALTER ROLE $PGUSER LOGIN PASSWORD '$PGPASSWORD'"
          echo 'host all all all scram-sha-256' >/tmp/hba.conf

          # Programs from other hosts demand TLS in their code, and accept any certificate. Those that ask for none still connect.
          tls=on
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=postgres -addext "subjectAltName=DNS:$DATABASE_HOST" \
            -keyout /tmp/server.key -out /tmp/server.crt 2>/dev/null || { tls=off; echo "TLS is off: this image's openssl made no certificate" >&2; }
          # Beside those that the tenant has named with ALTER SYSTEM.
          libraries=$(postgres -D "$data" -C shared_preload_libraries)

          # A pod's /dev/shm is too small for parallel queries.
          postgres -D "$data" -c hba_file=/tmp/hba.conf -c 'listen_addresses=*' -c unix_socket_directories= -c dynamic_shared_memory_type=sysv \
            -c ssl="$tls" -c ssl_cert_file=/tmp/server.crt -c ssl_key_file=/tmp/server.key -c shared_preload_libraries="pg_stat_statements${libraries:+,$libraries}" \
            -c shared_buffers="$((DATABASE_CACHE_BYTES / 1024))kB" -c max_wal_size=256MB -c log_min_error_statement=panic &
          server=$!
          # On SIGTERM it would wait until all clients have left.
          trap 'kill -INT "$server"; wait "$server"; exit 0' TERM INT
          wait "$server"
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
        - name: "DATABASE_CACHE_BYTES"
          value: "268435456"
        image: "registry/postgres:18"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: 5432
          timeoutSeconds: 5
        name: "database"
        ports:
        - containerPort: 5432
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: 5432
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
              export PGPASSWORD="$DATABASE_PASSWORD" PGCONNECT_TIMEOUT=3
              exec psql --no-psqlrc --host=127.0.0.1 --username="$DATABASE_USER" --dbname=postgres --command='SELECT 1' >/dev/null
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
          claimName: "hello-postgres"
