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
          # Starts MySQL on an empty volume or on one with data. The password of the user is that of the Secret after each start, so that a new
          # Secret and a restart are a new password. The root account is shut: what needs it runs in the init file, which needs no password.
          set -eu
          umask 077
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

          cat >/tmp/init.sql <<SQL
          CREATE DATABASE IF NOT EXISTS \`$DATABASE_NAME\`;
          CREATE USER IF NOT EXISTS '$DATABASE_USER'@'%' IDENTIFIED BY '$DATABASE_PASSWORD';
          ALTER USER '$DATABASE_USER'@'%' IDENTIFIED BY '$DATABASE_PASSWORD' ACCOUNT UNLOCK;
          GRANT ALL ON \`$DATABASE_NAME\`.* TO '$DATABASE_USER'@'%';
          ALTER USER IF EXISTS 'root'@'localhost' ACCOUNT LOCK;
          SQL
          printf '[client]\nhost=127.0.0.1\nuser=%s\npassword=%s\n' "$DATABASE_USER" "$DATABASE_PASSWORD" >/tmp/client.cnf

          exec mysqld --no-defaults --datadir="$data" --tmpdir=/tmp --init-file=/tmp/init.sql --socket=/tmp/mysqld.sock --pid-file=/tmp/mysqld.pid \
            --bind-address='*' --port=3306 --mysqlx=OFF --secure-file-priv=NULL --local-infile=OFF --skip-name-resolve --disable-log-bin \
            --performance-schema=OFF --innodb-buffer-pool-size="$DATABASE_CACHE_BYTES"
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
