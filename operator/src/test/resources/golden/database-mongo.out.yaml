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
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo"
  namespace: "mandala-project-demo"
data:
  database: "YWdlbnQ="
  host: "aGVsbG8tbW9uZ28="
  password: "bWRiTkF2WnVHRVNvSUo3aGJxT0lzQVY0aVd0YTlxaDF5cDRpdWhSeGtyYQ=="
  port: "MjcwMTc="
  url: "bW9uZ29kYjovL2FnZW50Om1kYk5Bdlp1R0VTb0lKN2hicU9Jc0FWNGlXdGE5cWgxeXA0aXVoUnhrcmFAaGVsbG8tbW9uZ286MjcwMTcvYWdlbnQ/YXV0aFNvdXJjZT1hZG1pbg=="
  username: "YWdlbnQ="
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "mongo"
    port: 27017
    protocol: "TCP"
    targetPort: 27017
  selector:
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mongo"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo"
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
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo"
  namespace: "mandala-project-demo"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/agent: "hello"
      mandala.network/component: "database"
      mandala.network/database: "mongo"
  serviceName: "hello-mongo"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "database"
        mandala.network/database: "mongo"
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
          # What all MongoDB scripts begin with. An image without mongod has FerretDB, which keeps each database in an SQLite file.
          data=/data/mongodb
          command -v mongod >/dev/null || data=/data/ferretdb
          is_ferretdb() { [ "$data" = /data/ferretdb ]; }
          # Drivers send back the last time that the server has signed. If restored data had other keys, the next command of each would fail.
          # No user may read them, so each start saves them.
          signing_keys=/data/mongodb.keys

          need() { command -v "$1" >/dev/null || fail "the provider's MongoDB image has no $1: run your own through 'mandala database tunnel'"; }

          # The end of a log of mongodump or mongorestore, without its times.
          last_words() { { grep -a -m 1 'Failed: ' "$1" || tail -n 2 "$1"; } | cut -f 2- | cut -c 1-500; }

          # The tools share the pod's memory with a scratch server, and Go would let their garbage grow as large as their data.
          tool() { GOMEMLIMIT=48MiB "$@" --archive --numParallelCollections=1; }

          dump_server() {
            if is_ferretdb && [ -d "$data_volume/ferretdb" ]; then
              # The files are copied while they are in use. Users are left out: their passwords are those of the Secret.
              for file in "$data_volume"/ferretdb/*.sqlite; do
                [ -f "$file" ] || continue
                [ "${file##*/}" = admin.sqlite ] || sqlite3 "$file" ".timeout 60000" ".backup '$work/${file##*/}'"
              done
              tar -cf - -C "$work" .
              return
            fi
            need mongodump
            printf 'password: %s\n' "$DATABASE_PASSWORD" >/tmp/tools.yaml
            tool mongodump --config=/tmp/tools.yaml --host="$DATABASE_HOST" --username="$DATABASE_USER" --authenticationDatabase=admin 2>/tmp/dump.log ||
              fail "MongoDB cannot be dumped: $(last_words /tmp/dump.log)"
          }

          # Prints DATABASE.COLLECTION for each collection and view of the archive on standard input, and fails if that is no archive.
          # An archive begins with a magic number, a header, a BSON document {db, collection, ...} for each of them, and four bytes 255.
          namespaces() {
            od -An -v -tu1 | LC_ALL=C awk '
              function number(at) { return byte[at] + 256 * (byte[at + 1] + 256 * (byte[at + 2] + 256 * byte[at + 3])) }
              function text(at, result) { for (at += 4; byte[at]; at++) result = result sprintf("%c", byte[at]); return result }
              {
                for (field = 1; field <= NF; field++) {
                  byte[count++] = $field + 0
                  if (count < 4) continue
                  if (count == 4) {
                    size = number(0)
                    if (!records) { if (size != 2174345837) exit; size = 4 }
                    if (size == 4294967295) { whole = 1; exit }
                    if (size < 4 || size > 16777216) exit
                  }
                  if (count == size) { if (records++ > 1) print text(8) "." text(24 + number(8)); count = 0 }
                }
              }
              END { exit !whole }'
          }

          # MongoDB refuses a write that would make more than a fifth of its cache dirty, and a document of 16 MB is in it twice.
          small_cache=eviction_dirty_trigger=90,eviction_updates_trigger=85

          # A server without a password that only this pod reaches. Its journal stays small, since MongoDB would reserve 300 MB for it.
          start_scratch() { # new folder, what to say if its volume is full
            scratch=$1 no_room=$2
            need mongorestore
            mkdir "$scratch" || fail "$no_room"
            : >/tmp/scratch.log
            cache=96M
            if [ "$(cat /sys/fs/cgroup/memory.max 2>/dev/null)" -lt 400000000 ] 2>/dev/null; then cache=48M; fi
            mongod --dbpath "$scratch" --bind_ip 127.0.0.1 --port 27018 --nounixsocket --quiet --syncdelay 10 \
              --wiredTigerEngineConfigString="cache_size=$cache,eviction_target=33,$small_cache,log=(file_max=10MB,prealloc=false)" \
              --setParameter diagnosticDataCollectionEnabled=false --setParameter tcmallocReleaseRate=100000000 \
              --setParameter maxIndexBuildMemoryUsageMegabytes=50 --setParameter indexBuildMinAvailableDiskSpaceMB=0 >/tmp/scratch.log 2>&1 &
            server=$!
            until grep -q 'Waiting for connections' /tmp/scratch.log; do
              kill -0 "$server" 2>/dev/null || scratch_failed "a scratch server does not start: $(tail -n 2 /tmp/scratch.log)"
              sleep 0.2
            done
          }

          scratch_failed() { # message
            ! grep -aq -e 'No space left' -e 'quota exceeded' /tmp/scratch.log || fail "$no_room"
            kill -0 "$server" 2>/dev/null || ! grep -q 'Waiting for connections' /tmp/scratch.log ||
              fail "the scratch server has ended, most likely for lack of memory: raise databases.mongo.memory with 'mandala agent set'"
            fail "$1"
          }

          # Loads the archive on standard input. Documents may be older than their collection's validator.
          fill_scratch() { # options of mongorestore
            tool mongorestore --port=27018 --stopOnError --bypassDocumentValidation --writeConcern=1 --batchSize=100 "$@" 2>/tmp/restore.log ||
              scratch_failed "MongoDB cannot load this dump: $(last_words /tmp/restore.log)"
          }

          stop_scratch() {
            kill "$server"
            wait "$server" || scratch_failed "the scratch server could not save its data"
            server=
          }

          unpack_mongodb() { # gzip file, new folder
            contents=$(gzip -dc "$1" | namespaces) || fail "this is no archive of mongodump; MongoDB cannot load a backup of FerretDB"
            start_scratch "$2" "the data volume has no room for the dump beside the present data: raise databases.mongo.size with 'mandala agent set'"
            if ! echo "$contents" | grep -q '^admin\.'; then
              # Earlier releases made backups of one database. They say nothing about the other databases and the users, so those stay.
              (dump_server; : >"$work/whole") | fill_scratch --nsExclude='config.*' --nsExclude="$DATABASE_NAME.*"
              [ -e "$work/whole" ] || fail "the present data cannot be read"
              note "this backup has only the database '$DATABASE_NAME', so the other databases and the users are as they were when the restore began"
            fi
            gzip -dc "$1" | fill_scratch --nsExclude='config.*'
            [ ! -s "$signing_keys" ] || fill_scratch <"$signing_keys"
            stop_scratch
          }

          unpack_ferretdb() { # gzip file, new folder
            mkdir "$2"
            tar -xzf "$1" -C "$2" || fail "FerretDB cannot unpack this backup: it is one of MongoDB, or the data volume has no room for it"
            for file in "$2"/*.sqlite; do
              [ -f "$file" ] || continue
              sqlite3 "$file" 'PRAGMA quick_check' | grep -qx ok || fail "the database ${file##*/} in this backup is damaged"
            done
          }

          # Makes new data files beside the present ones, and changes nothing if it fails. A start of the server puts them in their place.
          load() ( # gzip file, new folder
            trap 'kill -9 "${server:-}" 2>/dev/null || true; wait; rm -rf "$data.unpacked"' EXIT
            trap 'exit 1' TERM HUP PIPE
            gzip -t "$1" 2>/dev/null || fail "the dump is damaged or cut off"
            rm -rf "$data.unpacked" "$data".restore-*
            if is_ferretdb; then unpack_ferretdb "$1" "$data.unpacked"; else unpack_mongodb "$1" "$data.unpacked"; fi
            sync -f "$data.unpacked"
            rm -rf "$2"
            mv "$data.unpacked" "$2"
            sync -f /data
          )
          port=27017
          # A dump names its collections first, and ends when its reader has gone. FerretDB gives no answer.
          ask_for_use() {
            ! is_ferretdb || return
            names=$(dump_server | namespaces) || return
            if echo "$names" | grep -qvE '^(admin\.system\..*|config\..*)?$'; then echo used; else echo unused; fi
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
          # Starts what speaks MongoDB's protocol in this image: mongod, or FerretDB with its data in SQLite files. The password of the user is that
          # of the Secret after each start.
          for word in "$DATABASE_USER" "$DATABASE_PASSWORD"; do
            case $word in
              '' | *[!A-Za-z0-9]*)
                echo "the name and the password in the Secret of this database must be of letters and digits" >&2
                exit 1 ;;
            esac
          done

          # What a restore has loaded takes the place of the data. FerretDB's old files are kept until the next one.
          # Only a restore that the operator names counts. The folder without a name is of an installation's backup, or of an earlier release's Job.
          for loaded in "$data.restore" "$data.restore-${RESTORED:-}"; do
            [ -d "$loaded" ] || continue
            if is_ferretdb && [ -d "$data" ]; then
              rm -rf "$data.before"
              mv "$data" "$data.before"
            fi
            rm -rf "$data"
            mv "$loaded" "$data"
          done
          # Of a restore that was killed or replaced. A newer one may still succeed, but three hours are longer than any may take.
          find /data -maxdepth 1 \( -name '*.unpacked' -o -name '*.restore-*' \) -mmin +180 -exec rm -rf {} +

          if ! is_ferretdb; then
            if [ -d /data/ferretdb ] && [ ! -d "$data" ]; then
              echo "this volume has data of FerretDB in /data/ferretdb, which MongoDB cannot read: set images.mongo to FerretDB's image again, or delete the" \
                "database from the Agent to begin with an empty one" >&2
              exit 1
            fi
            mkdir -p "$data"
            rm -f /tmp/prepared
            cache=cache_size=$DATABASE_CACHE_BYTES
            [ "$DATABASE_CACHE_BYTES" -ge 536870912 ] || cache=$cache,$small_cache
            # Transactions need a replica set. It has one member, so there is nobody to hand over to at a shutdown.
            set -- --dbpath "$data" --port 27017 --replSet rs0 --oplogSize 128 --unixSocketPrefix /tmp --quiet \
              --wiredTigerEngineConfigString="$cache" --setParameter diagnosticDataCollectionEnabled=false \
              --setParameter shutdownTimeoutMillisForSignaledShutdown=0
            # Restored data begins a new replica set, and drivers refuse a primary with a lower term than they have seen. So the term follows the
            # clock, in seconds since 2026.
            TERM_AT_LEAST=$(($(date +%s) - 1767225600))
            export TERM_AT_LEAST
            # Nobody but this script reaches it while it asks for no password.
            mongod "$@" --bind_ip 127.0.0.1 --fork --logpath /tmp/first.log --pidfilepath /tmp/first.pid
            if command -v perl >/dev/null; then
              # The commands in MongoDB's wire protocol (OP_MSG): its shell needs as much memory as the server, and not every image has it.
              perl -MIO::Socket::INET -e '
                sub text { "\x02$_[0]\0" . pack("V/a*", "$_[1]\0") }
                sub number { "\x10$_[0]\0" . pack("V", $_[1]) }
                sub document { pack("V", 5 + length $_[0]) . "$_[0]\0" }
                my $reply;
                sub run {
                  my $server = IO::Socket::INET->new("127.0.0.1:27017") or die "the server does not answer: $@\n";
                  my $body = document($_[0] . text("\$db", $_[1] // "admin"));
                  print $server pack("V5 C", 21 + length $body, 1, 0, 2013, 0, 0) . $body;
                  read $server, my $length, 4;
                  read $server, $reply, unpack("V", $length) - 4;
                  $reply =~ /\x01ok\0\0{6}\xf0\x3f/
                }
                my $member = "\x03" . "0\0" . document(number("_id", 0) . text("host", "$ENV{DATABASE_HOST}:27017"));
                until (run(number("hello", 1)) && $reply =~ /isWritablePrimary\0\x01/) {
                  run("\x03replSetInitiate\0" . document(text("_id", "rs0") . "\x04members\0" . document($member)));
                  select undef, undef, undef, 0.3;
                }
                my $term = "\x03\$max\0" . document("\x12term\0" . pack("q<", $ENV{TERM_AT_LEAST}));
                my $update = "\x03" . "0\0" . document("\x03q\0" . document("") . "\x03u\0" . document($term));
                run(text("update", "replset.election") . "\x04updates\0" . document($update), "local");
                my $rights = "\x04roles\0" . document(text(0, "root")) . "\x04authenticationRestrictions\0" . document("");
                for my $command ("updateUser", "createUser") {
                  exit 0 if run(text($command, $ENV{DATABASE_USER}) . text("pwd", $ENV{DATABASE_PASSWORD}) . $rights);
                }
                die "the server refuses its user: ", $reply =~ /errmsg\0.{4}([^\0]+)/s, "\n"'
            else
              # shellcheck disable=SC2016
              mongosh --quiet admin --eval '
                while (!db.hello().isWritablePrimary) {
                  try { rs.initiate({_id: "rs0", members: [{_id: 0, host: process.env.DATABASE_HOST + ":27017"}]}); } catch (initiated) { sleep(300); }
                }
                db.getSiblingDB("local").getCollection("replset.election").updateOne({}, {$max: {term: NumberLong(process.env.TERM_AT_LEAST)}});
                const user = process.env.DATABASE_USER, pwd = process.env.DATABASE_PASSWORD;
                const rights = {roles: [{role: "root", db: "admin"}], authenticationRestrictions: []};
                db.getUser(user) ? db.updateUser(user, {pwd, ...rights}) : db.createUser({user, pwd, ...rights});'
            fi
            if tool mongodump --quiet --db=admin --collection=system.keys >"$signing_keys.part"; then mv "$signing_keys.part" "$signing_keys"; fi
            mongod --dbpath "$data" --shutdown
            printf %s "$DATABASE_PASSWORD" >/tmp/prepared
            [ -n "${DATABASE_PASSWORDLESS:-}" ] || set -- "$@" --auth --keyFile /tmp/prepared
            exec mongod "$@" --bind_ip_all
          fi

          mkdir -p "$data"
          # It makes its first user only where there are no users yet: with another password it starts without any.
          stamp=$(printf '%s' "$DATABASE_USER:$DATABASE_PASSWORD" | sha256sum | cut -c1-64)
          if [ "$(cat "$data/.stamp" 2>/dev/null || true)" != "$stamp" ]; then
            rm -f "$data"/admin.sqlite*
            printf '%s' "$stamp" >"$data/.stamp"
          fi
          export FERRETDB_SETUP_USERNAME="$DATABASE_USER" FERRETDB_SETUP_PASSWORD="$DATABASE_PASSWORD" FERRETDB_SETUP_DATABASE=admin
          exec ferretdb --handler=sqlite --sqlite-url="file:$data/" --state-dir=/tmp --listen-addr=:27017 --debug-addr=- --telemetry=disable \
            --test-enable-new-auth --log-level=warn
        env:
        - name: "DATABASE_HOST"
          valueFrom:
            secretKeyRef:
              key: "host"
              name: "hello-mongo"
        - name: "DATABASE_NAME"
          valueFrom:
            secretKeyRef:
              key: "database"
              name: "hello-mongo"
        - name: "DATABASE_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "hello-mongo"
        - name: "DATABASE_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "hello-mongo"
        - name: "GLIBC_TUNABLES"
          value: "glibc.pthread.rseq=1"
        - name: "DATABASE_CACHE_BYTES"
          value: "134217728"
        image: "registry/mongo:8"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: 27017
          timeoutSeconds: 5
        name: "database"
        ports:
        - containerPort: 27017
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: 27017
          timeoutSeconds: 5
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
        startupProbe:
          exec:
            command:
            - "/bin/sh"
            - "-c"
            - |
              if command -v mongod >/dev/null && [ ! -f /tmp/prepared ]; then exit 1; fi
              if command -v perl >/dev/null && command -v mongod >/dev/null; then
                # A hello in MongoDB's wire protocol (OP_MSG): its shell takes a second of processor and 100 MB each time.
                exec perl -MIO::Socket::INET -e '
                  my $server = IO::Socket::INET->new("127.0.0.1:27017") or exit 1;
                  my $hello = "\x10hello\0" . pack("V", 1) . "\x02\$db\0" . pack("V/a*", "admin\0");
                  print $server pack("V5 C V", 26 + length $hello, 1, 0, 2013, 0, 0, 5 + length $hello) . "$hello\0";
                  read $server, my $length, 4;
                  read $server, my $reply, unpack("V", $length) - 4;
                  exit($reply =~ /isWritablePrimary\0\x01/ ? 0 : 1)'
              elif command -v mongosh >/dev/null; then
                exec mongosh --quiet --eval 'quit(db.hello().isWritablePrimary ? 0 : 1)'
              fi
              export FERRETDB_SETUP_USERNAME="$DATABASE_USER" FERRETDB_SETUP_PASSWORD="$DATABASE_PASSWORD" FERRETDB_SETUP_DATABASE=admin
              exec ferretdb ping --handler=sqlite --sqlite-url=file:/data/ferretdb/ --state-dir=- --listen-addr=127.0.0.1:27017 --debug-addr=- \
                --telemetry=disable --test-enable-new-auth --log-level=error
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
      hostAliases:
      - hostnames:
        - "hello-mongo"
        ip: "127.0.0.1"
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
          claimName: "hello-mongo"
