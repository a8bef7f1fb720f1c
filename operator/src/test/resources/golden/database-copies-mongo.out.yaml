---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo-backups"
  namespace: "mandala-project-demo"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "1Gi"
---
apiVersion: "batch/v1"
kind: "CronJob"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo-copy"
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
        mandala.network/database: "mongo"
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
            mandala.network/database: "mongo"
            mandala.network/project: "demo"
        spec:
          activeDeadlineSeconds: 10800
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    mandala.network/agent: "hello"
                    mandala.network/component: "database"
                    mandala.network/database: "mongo"
                topologyKey: "kubernetes.io/hostname"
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
            - name: "COPIES_KEPT"
              value: "3"
            - name: "COPY"
              value: ""
            - name: "BACKUPS_BYTES"
              value: "5368709120"
            - name: "DATABASE_PORT"
              valueFrom:
                secretKeyRef:
                  key: "port"
                  name: "hello-mongo"
            - name: "HOSTNAME"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.name"
            - name: "POD_IP"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            image: "registry/mongo:8"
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
            - mountPath: "/data"
              name: "data"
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
              claimName: "hello-mongo-backups"
          - name: "data"
            persistentVolumeClaim:
              claimName: "hello-mongo"
  schedule: "4 1 * * *"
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
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo-backup-a7937b64"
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
        mandala.network/database: "mongo"
        mandala.network/project: "demo"
    spec:
      activeDeadlineSeconds: 10800
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                mandala.network/agent: "hello"
                mandala.network/component: "database"
                mandala.network/database: "mongo"
            topologyKey: "kubernetes.io/hostname"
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
        - name: "COPIES_KEPT"
          value: "3"
        - name: "COPY"
          value: ""
        - name: "BACKUPS_BYTES"
          value: "5368709120"
        - name: "DATABASE_PORT"
          valueFrom:
            secretKeyRef:
              key: "port"
              name: "hello-mongo"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        image: "registry/mongo:8"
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
        - mountPath: "/data"
          name: "data"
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
          claimName: "hello-mongo-backups"
      - name: "data"
        persistentVolumeClaim:
          claimName: "hello-mongo"
  ttlSecondsAfterFinished: 3600
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "mongo"
    mandala.network/project: "demo"
  name: "hello-mongo-restore-16eed6a9"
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
        mandala.network/database: "mongo"
        mandala.network/project: "demo"
    spec:
      activeDeadlineSeconds: 10800
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                mandala.network/agent: "hello"
                mandala.network/component: "database"
                mandala.network/database: "mongo"
            topologyKey: "kubernetes.io/hostname"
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
          # Once the operator has seen this Job succeed, it restarts the server with $RESTORE as its $RESTORED.
          restore_copy() {
            [ "$RESTORE" != "$RESTORED" ] || fail "an earlier restore had the same ID: ask again with a new one, as in $COPY@ID"
            load "$copy" "$data.restore-$RESTORE"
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
        - name: "COPIES_KEPT"
          value: "3"
        - name: "COPY"
          value: "20260301T120000Z"
        - name: "BACKUPS_BYTES"
          value: "5368709120"
        - name: "DATABASE_PORT"
          valueFrom:
            secretKeyRef:
              key: "port"
              name: "hello-mongo"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "RESTORE"
          value: "16eed6a9abd022f1"
        - name: "RESTORED"
          value: ""
        image: "registry/mongo:8"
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
        - mountPath: "/data"
          name: "data"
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
          claimName: "hello-mongo-backups"
      - name: "data"
        persistentVolumeClaim:
          claimName: "hello-mongo"
  ttlSecondsAfterFinished: 3600
