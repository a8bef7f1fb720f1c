---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "redis"
    mandala.network/project: "demo"
  name: "hello-redis-backups"
  namespace: "mandala-project-demo"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "1Gi"
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "redis"
    mandala.network/project: "demo"
  name: "hello-redis-backup-a7937b64"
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
        mandala.network/database: "redis"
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
          # What all Redis scripts begin with.
          export REDISCLI_AUTH="$DATABASE_PASSWORD"

          # With a user's name, a server that asks for no password accepts any.
          agent_redis() { redis-cli -e -h "$DATABASE_HOST" --user default "$@"; }
          scratch_redis() { redis-cli -e -p 6380 "$@"; }

          # One value of the answer to INFO on standard input.
          info_value() { tr -d '\r' | sed -n "s/^$1://p"; }

          # The lines of configuration that load the modules which the entry point of the public image loads.
          modules() {
            for module in /usr/local/lib/redis/modules/*.so; do
              if [ -f "$module" ] && [ -s "$module" ] && [ -r "$module" ] && [ -x "$module" ]; then echo "loadmodule \"$module\""; fi
            done
          }

          # A server that sends its snapshot without a file of its own appends a mark of 40 bytes, which redis-cli removes only from files.
          # redis-cli says which kind it is before it prints the first byte.
          # shellcheck disable=SC2094
          dump_server() {
            checked agent_redis --rdb - 2>"$work/log" | {
              dd bs=1 count=1 2>/dev/null
              if grep -q 'EOF marker' "$work/log"; then head -c -40; else cat; fi
            }
            require_success "Redis cannot be dumped: $(tail -n 1 "$work/log")"
          }

          # Loads a gzip file into a scratch server, as $work/dump.rdb. Only a real load shows whether the modules and the memory suffice.
          load() { # gzip file, the most bytes of memory or 0
            gzip -t "$1" 2>/dev/null || fail "the dump is damaged or cut off"
            gzip -dc "$1" >"$work/dump.rdb"
            head -c 6 "$work/dump.rdb" | grep -aqE '^(REDIS|VALKEY)' || fail "this is no RDB file of Redis: make one with 'redis-cli --rdb dump.rdb'"
            cat >/tmp/scratch.conf <<CONF
          bind * -::*
          port 6380
          protected-mode no
          requirepass $DATABASE_PASSWORD
          dir $work
          save ""
          loglevel warning
          crash-log-enabled no
          repl-diskless-sync-delay 0
          $(modules)
          CONF
            redis-server /tmp/scratch.conf >/tmp/scratch.log 2>&1 &
            server=$!
            loading=1
            until [ "$loading" = 0 ]; do
              sleep 0.05
              kill -0 "$server" 2>/dev/null || fail "Redis cannot load this dump: $(load_failure)"
              state=$(scratch_redis info 2>/dev/null) || continue
              loading=$(echo "$state" | info_value loading)
              used=$(echo "$state" | info_value used_memory)
              [ "$2" = 0 ] || [ "${used:-0}" -le "$2" ] || fail "the dump does not fit into the memory of Redis: $more_memory"
            done
          }
          more_memory="raise databases.redis.memory with 'mandala agent set'"

          load_failure() {
            module=$(sed -n "s/.*module data I can't load: no matching module[a-z ]*'\([^']*\)'.*/\1/p" /tmp/scratch.log)
            if [ -n "$module" ]; then
              echo "it has data of the type '$module', whose module the provider's image lacks"
            elif grep -aq -e 'Short read' -e 'Unexpected EOF' -e 'Wrong RDB checksum' /tmp/scratch.log; then
              echo "it is damaged or cut off"
            else
              grep -a ' # ' /tmp/scratch.log | grep -av WARNING | head -n 2 | sed 's/^[^#]*# //' | grep -a . || echo "it ran out of memory; $more_memory"
            fi
          }

          # Loads a gzip file that is meant for the agent's server. A full server is a little above its maxmemory, and its backups must load.
          load_for_agent() { # gzip file
            maxmemory=$(agent_redis info memory | info_value maxmemory)
            [ -n "$maxmemory" ] || fail "the agent's Redis does not answer"
            load "$1" $((maxmemory * 4 / 3))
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
              name: "hello-redis"
        - name: "DATABASE_NAME"
          valueFrom:
            secretKeyRef:
              key: "database"
              name: "hello-redis"
        - name: "DATABASE_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "hello-redis"
        - name: "DATABASE_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "hello-redis"
        - name: "COPIES_KEPT"
          value: "7"
        - name: "COPY"
          value: ""
        - name: "BACKUPS_BYTES"
          value: "5368709120"
        - name: "DATABASE_PORT"
          valueFrom:
            secretKeyRef:
              key: "port"
              name: "hello-redis"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        image: "registry/redis:8"
        imagePullPolicy: "IfNotPresent"
        name: "copy"
        resources:
          limits:
            memory: "256Mi"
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
          claimName: "hello-redis-backups"
  ttlSecondsAfterFinished: 3600
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database-job"
    mandala.network/database: "redis"
    mandala.network/project: "demo"
  name: "hello-redis-restore-16eed6a9"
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
        mandala.network/database: "redis"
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
          # What all Redis scripts begin with.
          export REDISCLI_AUTH="$DATABASE_PASSWORD"

          # With a user's name, a server that asks for no password accepts any.
          agent_redis() { redis-cli -e -h "$DATABASE_HOST" --user default "$@"; }
          scratch_redis() { redis-cli -e -p 6380 "$@"; }

          # One value of the answer to INFO on standard input.
          info_value() { tr -d '\r' | sed -n "s/^$1://p"; }

          # The lines of configuration that load the modules which the entry point of the public image loads.
          modules() {
            for module in /usr/local/lib/redis/modules/*.so; do
              if [ -f "$module" ] && [ -s "$module" ] && [ -r "$module" ] && [ -x "$module" ]; then echo "loadmodule \"$module\""; fi
            done
          }

          # A server that sends its snapshot without a file of its own appends a mark of 40 bytes, which redis-cli removes only from files.
          # redis-cli says which kind it is before it prints the first byte.
          # shellcheck disable=SC2094
          dump_server() {
            checked agent_redis --rdb - 2>"$work/log" | {
              dd bs=1 count=1 2>/dev/null
              if grep -q 'EOF marker' "$work/log"; then head -c -40; else cat; fi
            }
            require_success "Redis cannot be dumped: $(tail -n 1 "$work/log")"
          }

          # Loads a gzip file into a scratch server, as $work/dump.rdb. Only a real load shows whether the modules and the memory suffice.
          load() { # gzip file, the most bytes of memory or 0
            gzip -t "$1" 2>/dev/null || fail "the dump is damaged or cut off"
            gzip -dc "$1" >"$work/dump.rdb"
            head -c 6 "$work/dump.rdb" | grep -aqE '^(REDIS|VALKEY)' || fail "this is no RDB file of Redis: make one with 'redis-cli --rdb dump.rdb'"
            cat >/tmp/scratch.conf <<CONF
          bind * -::*
          port 6380
          protected-mode no
          requirepass $DATABASE_PASSWORD
          dir $work
          save ""
          loglevel warning
          crash-log-enabled no
          repl-diskless-sync-delay 0
          $(modules)
          CONF
            redis-server /tmp/scratch.conf >/tmp/scratch.log 2>&1 &
            server=$!
            loading=1
            until [ "$loading" = 0 ]; do
              sleep 0.05
              kill -0 "$server" 2>/dev/null || fail "Redis cannot load this dump: $(load_failure)"
              state=$(scratch_redis info 2>/dev/null) || continue
              loading=$(echo "$state" | info_value loading)
              used=$(echo "$state" | info_value used_memory)
              [ "$2" = 0 ] || [ "${used:-0}" -le "$2" ] || fail "the dump does not fit into the memory of Redis: $more_memory"
            done
          }
          more_memory="raise databases.redis.memory with 'mandala agent set'"

          load_failure() {
            module=$(sed -n "s/.*module data I can't load: no matching module[a-z ]*'\([^']*\)'.*/\1/p" /tmp/scratch.log)
            if [ -n "$module" ]; then
              echo "it has data of the type '$module', whose module the provider's image lacks"
            elif grep -aq -e 'Short read' -e 'Unexpected EOF' -e 'Wrong RDB checksum' /tmp/scratch.log; then
              echo "it is damaged or cut off"
            else
              grep -a ' # ' /tmp/scratch.log | grep -av WARNING | head -n 2 | sed 's/^[^#]*# //' | grep -a . || echo "it ran out of memory; $more_memory"
            fi
          }

          # Loads a gzip file that is meant for the agent's server. A full server is a little above its maxmemory, and its backups must load.
          load_for_agent() { # gzip file
            maxmemory=$(agent_redis info memory | info_value maxmemory)
            [ -n "$maxmemory" ] || fail "the agent's Redis does not answer"
            load "$1" $((maxmemory * 4 / 3))
          }
          # Redis refuses this while it loads.
          become_master() {
            until refusal=$(agent_redis replicaof no one 2>&1); do
              case $refusal in
                *LOADING*) sleep 0.2 ;;
                *) echo "$refusal" >&2; return 1 ;;
              esac
            done
            agent_redis config set masterauth '' >/dev/null
          }

          has_keys() { agent_redis info keyspace | grep -q '^db'; }

          # A server forgets its replication ID when it restarts or has loaded another's data. A load that fails leaves it empty.
          has_old_keys() { agent_redis info replication | grep -qF "$old_id" && { [ -z "$had_keys" ] || has_keys; }; }

          # The mark of an earlier attempt stays, whatever this one does.
          mark_changes() {
            ! has_changed "$COPY" || return 0
            old_id=$(agent_redis info replication | info_value master_replid)
            had_keys=$(! has_keys || echo yes)
            changes_begin
          }

          clean_up() {
            if become_master && [ -n "${old_id:-}" ] && has_old_keys; then rm -f "$folder/.changed-$COPY"; fi
            kill -9 "${server:-}" 2>/dev/null || true
            wait
          }

          # The agent's server takes all data over from the scratch server, as its replica. It keeps its keys until it has received the whole file.
          take_over() {
            agent_redis config set masterauth "$DATABASE_PASSWORD" >/dev/null
            agent_redis replicaof "$POD_IP" 6380 >/dev/null
            idle=0
            while :; do
              state=$(agent_redis info replication)
              [ "$(echo "$state" | info_value role)" = slave ] || fail "the server has restarted before it took the backup over"
              [ "$(echo "$state" | info_value master_link_status)" != up ] || return 0
              # A server without room for the file asks for it again and again.
              [ "$(scratch_redis info stats | info_value sync_full)" -le 3 ] ||
                fail "the server cannot receive the backup; if its volume is full, raise databases.redis.size with 'mandala agent set'"
              [ "$(echo "$state" | info_value master_sync_in_progress)" = 1 ] || idle=$((idle + 1))
              [ "$idle" -le 600 ] || fail "the server does not reach the pod that has the backup"
              sleep 0.2
            done
          }

          # Until the append-only file is written anew, a restart would bring the old keys back.
          await_disk() {
            while agent_redis info persistence | grep -qE '^aof_rewrite_(in_progress|scheduled):1'; do sleep 0.2; done
            [ "$(agent_redis info persistence | info_value aof_last_bgrewrite_status)" = ok ] ||
              fail "the server cannot write the backup to its volume; if that is full, raise databases.redis.size with 'mandala agent set'"
          }

          restore_copy() {
            trap clean_up EXIT
            trap 'exit 1' TERM HUP PIPE
            load_for_agent "$copy"
            mark_changes
            take_over
            become_master
            await_disk
            [ "$maxmemory" = 0 ] || [ "$used" -le "$maxmemory" ] || note "Redis is full, and refuses writes: delete keys, or $more_memory"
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
              name: "hello-redis"
        - name: "DATABASE_NAME"
          valueFrom:
            secretKeyRef:
              key: "database"
              name: "hello-redis"
        - name: "DATABASE_PASSWORD"
          valueFrom:
            secretKeyRef:
              key: "password"
              name: "hello-redis"
        - name: "DATABASE_USER"
          valueFrom:
            secretKeyRef:
              key: "username"
              name: "hello-redis"
        - name: "COPIES_KEPT"
          value: "7"
        - name: "COPY"
          value: "20260301T120000Z"
        - name: "BACKUPS_BYTES"
          value: "5368709120"
        - name: "DATABASE_PORT"
          valueFrom:
            secretKeyRef:
              key: "port"
              name: "hello-redis"
        - name: "HOSTNAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        image: "registry/redis:8"
        imagePullPolicy: "IfNotPresent"
        name: "copy"
        resources:
          limits:
            memory: "256Mi"
          requests:
            cpu: "50m"
            memory: "256Mi"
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
      terminationGracePeriodSeconds: 120
      volumes:
      - emptyDir:
          sizeLimit: "1Gi"
        name: "tmp"
      - name: "backups"
        persistentVolumeClaim:
          claimName: "hello-redis-backups"
  ttlSecondsAfterFinished: 3600
