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
    mandala.network/database: "redis"
    mandala.network/project: "demo"
  name: "hello-redis"
  namespace: "mandala-project-demo"
data:
  database: "MA=="
  host: "aGVsbG8tcmVkaXM="
  password: "bWRiTkF2WnVHRVNvSUo3aGJxT0lzQVY0aVd0YTlxaDF5cDRpdWhSeGtyYQ=="
  port: "NjM3OQ=="
  url: "cmVkaXM6Ly9kZWZhdWx0Om1kYk5Bdlp1R0VTb0lKN2hicU9Jc0FWNGlXdGE5cWgxeXA0aXVoUnhrcmFAaGVsbG8tcmVkaXM6NjM3OS8w"
  username: "ZGVmYXVsdA=="
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "redis"
    mandala.network/project: "demo"
  name: "hello-redis"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: 6379
  selector:
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "redis"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "PersistentVolumeClaim"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "redis"
    mandala.network/project: "demo"
  name: "hello-redis"
  namespace: "mandala-project-demo"
spec:
  accessModes:
  - "ReadWriteOnce"
  resources:
    requests:
      storage: "1Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/component: "database"
    mandala.network/database: "redis"
    mandala.network/project: "demo"
  name: "hello-redis"
  namespace: "mandala-project-demo"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/agent: "hello"
      mandala.network/component: "database"
      mandala.network/database: "redis"
  serviceName: "hello-redis"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "database"
        mandala.network/database: "redis"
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
          port=6379
          # A cache or a channel may hold no key, so any command counts but those of probes and backups. The search module reads a setting when it loads.
          ask_for_use() {
            state=$(DATABASE_HOST=127.0.0.1 agent_redis info all) || return
            case $state in *cmdstat_*) ;; *) return ;; esac
            if echo "$state" | grep -E '^(cmdstat_|db[0-9]+:)' | grep -qvE '^cmdstat_(auth|ping|info|sync|psync|replconf|config\|get):'; then echo used; else echo unused; fi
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
          # Starts Redis with the password of the Secret. What was acknowledged a second ago is on the disk.
          case $DATABASE_PASSWORD in
            '' | *[!A-Za-z0-9]*)
              echo "the password in the Secret of this database must be of letters and digits" >&2
              exit 1 ;;
          esac
          mkdir -p /data/redis
          cat >/tmp/redis.conf <<CONF
          bind * -::*
          port 6379
          protected-mode no
          dir /data/redis
          appendonly yes
          appendfsync everysec
          save ""
          maxmemory $DATABASE_CACHE_BYTES
          maxmemory-policy noeviction
          repl-diskless-sync-delay 0
          $(modules)
          CONF
          [ -n "${DATABASE_PASSWORDLESS:-}" ] || echo "requirepass $DATABASE_PASSWORD" >>/tmp/redis.conf
          exec redis-server /tmp/redis.conf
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
        - name: "DATABASE_CACHE_BYTES"
          value: "161061273"
        image: "registry/redis:8"
        imagePullPolicy: "IfNotPresent"
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: 6379
          timeoutSeconds: 5
        name: "database"
        ports:
        - containerPort: 6379
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: 6379
          timeoutSeconds: 5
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
        startupProbe:
          exec:
            command:
            - "/bin/sh"
            - "-c"
            - |
              export REDISCLI_AUTH="$DATABASE_PASSWORD"
              redis-cli -h 127.0.0.1 ping | grep -q PONG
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
          claimName: "hello-redis"
