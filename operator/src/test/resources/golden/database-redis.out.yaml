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
          # Starts Redis with the password of the Secret. What was acknowledged a second ago is on the disk.
          set -eu
          umask 077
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
