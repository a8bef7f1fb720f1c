---
apiVersion: "v1"
kind: "Secret"
metadata:
  annotations:
    mandala.network/expires: "2026-03-01T13:00:00Z"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
    mandala.network/component: "build"
  name: "hello-build-baf9ead07797"
  namespace: "mandala-build-demo"
data:
  host: "cmVnaXN0cnkuZXhhbXBsZS5vcmc="
  username: "ZGVtbw=="
  password: "Z3JhbnQ="
  auth.json: "eyJhdXRocyI6eyJyZWdpc3RyeS5leGFtcGxlLm9yZyI6eyJhdXRoIjoiWkdWdGJ6cHdkV3hzIn19fQ=="
  containers.conf: "W2NvbnRhaW5lcnNdCnZvbHVtZXMgPSBbIi90cnVzdDovdHJ1c3Q6cm8iXQoKW2VuZ2luZV0KaGVscGVyX2JpbmFyaWVzX2RpciA9IFsiL3N0b3JhZ2UvaGVscGVycyJdCg=="
  registries.conf: "dW5xdWFsaWZpZWQtc2VhcmNoLXJlZ2lzdHJpZXMgPSBbInJlZ2lzdHJ5LmV4YW1wbGUub3JnIiwgImRvY2tlci5pbyJdCnNob3J0LW5hbWUtbW9kZSA9ICJkaXNhYmxlZCIKCltbcmVnaXN0cnldXQpsb2NhdGlvbiA9ICJyZWdpc3RyeS5leGFtcGxlLm9yZyIKaW5zZWN1cmUgPSB0cnVlCg=="
  variables: "Tk9ERV9FWFRSQV9DQV9DRVJUUz0vdHJ1c3QvY2EuY3J0ClBJUF9DRVJUPS90cnVzdC9jYS5jcnQKUkVRVUVTVFNfQ0FfQlVORExFPS90cnVzdC9jYS5jcnQKU1NMX0NFUlRfRklMRT0vdHJ1c3QvY2EuY3J0Cm5wbV9jb25maWdfcmVnaXN0cnk9aHR0cDovL21pcnJvci5leGFtcGxlLm9yZy9ucG0vCg=="
immutable: true
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
    mandala.network/component: "build"
    mandala.network/queue: "dockerfiles"
  name: "hello-build-baf9ead07797"
  namespace: "mandala-build-demo"
spec:
  backoffLimit: 4
  podFailurePolicy:
    rules:
    - action: "Count"
      onPodConditions:
      - status: "True"
        type: "DisruptionTarget"
    - action: "FailJob"
      onExitCodes:
        operator: "In"
        values:
        - 2
        - 137
        - 143
  suspend: true
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "build"
        mandala.network/project: "demo"
    spec:
      activeDeadlineSeconds: 600
      automountServiceAccountToken: false
      containers:
      - args:
        - "push"
        env:
        - name: "MANDALA_BASE_IMAGE"
          value: "registry/buildah:1"
        - name: "MANDALA_DIRECTORY"
          value: "packages/hello"
        - name: "MANDALA_DOCKERFILE"
          value: "docker/Dockerfile"
        - name: "MANDALA_MAX_SOURCE_BYTES"
          value: "268435456"
        - name: "MANDALA_MAX_SOURCE_FILES"
          value: "20000"
        - name: "MANDALA_NON_ROOT"
          value: "true"
        - name: "MANDALA_REGISTRY_INSECURE"
          value: "true"
        - name: "MANDALA_RUNTIME"
          value: "docker"
        - name: "MANDALA_SOURCE"
          value: "registry.example.org/demo/hello/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
        - name: "MANDALA_TARGET_IMAGE"
          value: "registry.example.org/demo/hello:mandala-build-baf9ead05fd24625779794f722fded40"
        - name: "SSL_CERT_FILE"
          value: "/trust/ca.crt"
        image: "registry/builder:1"
        imagePullPolicy: "IfNotPresent"
        name: "push"
        resources:
          limits:
            cpu: "1"
            memory: "1Gi"
            ephemeral-storage: "11005853696"
          requests:
            cpu: "250m"
            memory: "1Gi"
            ephemeral-storage: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
          seccompProfile:
            type: "RuntimeDefault"
        volumeMounts:
        - mountPath: "/work"
          name: "layers"
        - mountPath: "/tmp"
          name: "scratch"
          subPath: "tmp"
        - mountPath: "/image"
          name: "image"
          readOnly: true
        - mountPath: "/grant"
          name: "grant"
          readOnly: true
        - mountPath: "/trust"
          name: "trust"
          readOnly: true
      enableServiceLinks: false
      hostUsers: false
      initContainers:
      - args:
        - "fetch"
        env:
        - name: "MANDALA_BASE_IMAGE"
          value: "registry/buildah:1"
        - name: "MANDALA_DIRECTORY"
          value: "packages/hello"
        - name: "MANDALA_DOCKERFILE"
          value: "docker/Dockerfile"
        - name: "MANDALA_MAX_SOURCE_BYTES"
          value: "268435456"
        - name: "MANDALA_MAX_SOURCE_FILES"
          value: "20000"
        - name: "MANDALA_NON_ROOT"
          value: "true"
        - name: "MANDALA_REGISTRY_INSECURE"
          value: "true"
        - name: "MANDALA_RUNTIME"
          value: "docker"
        - name: "MANDALA_SOURCE"
          value: "registry.example.org/demo/hello/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
        - name: "MANDALA_TARGET_IMAGE"
          value: "registry.example.org/demo/hello:mandala-build-baf9ead05fd24625779794f722fded40"
        - name: "SSL_CERT_FILE"
          value: "/trust/ca.crt"
        image: "registry/builder:1"
        imagePullPolicy: "IfNotPresent"
        name: "fetch"
        resources:
          limits:
            cpu: "1"
            memory: "1Gi"
            ephemeral-storage: "11005853696"
          requests:
            cpu: "250m"
            memory: "1Gi"
            ephemeral-storage: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
          seccompProfile:
            type: "RuntimeDefault"
        volumeMounts:
        - mountPath: "/work"
          name: "work"
        - mountPath: "/tmp"
          name: "scratch"
          subPath: "tmp"
        - mountPath: "/image"
          name: "image"
        - mountPath: "/grant"
          name: "grant"
          readOnly: true
        - mountPath: "/trust"
          name: "trust"
          readOnly: true
      - args:
        - "site"
        env:
        - name: "MANDALA_BASE_IMAGE"
          value: "registry/nginx:1"
        - name: "MANDALA_DIRECTORY"
          value: "packages/hello"
        - name: "MANDALA_DOCKERFILE"
          value: "docker/Dockerfile"
        - name: "MANDALA_MAX_SOURCE_BYTES"
          value: "268435456"
        - name: "MANDALA_MAX_SOURCE_FILES"
          value: "20000"
        - name: "MANDALA_NON_ROOT"
          value: "true"
        - name: "MANDALA_REGISTRY_INSECURE"
          value: "true"
        - name: "MANDALA_RUNTIME"
          value: "docker"
        - name: "MANDALA_SITE"
          value: "pages"
        - name: "MANDALA_SOURCE"
          value: "registry.example.org/demo/hello/source@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
        - name: "MANDALA_TARGET_IMAGE"
          value: "registry.example.org/demo/hello/frontend:mandala-build-baf9ead05fd24625779794f722fded40"
        - name: "SSL_CERT_FILE"
          value: "/trust/ca.crt"
        image: "registry/builder:1"
        imagePullPolicy: "IfNotPresent"
        name: "site"
        resources:
          limits:
            cpu: "1"
            memory: "1Gi"
            ephemeral-storage: "11005853696"
          requests:
            cpu: "250m"
            memory: "1Gi"
            ephemeral-storage: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
          seccompProfile:
            type: "RuntimeDefault"
        volumeMounts:
        - mountPath: "/work"
          name: "work"
        - mountPath: "/tmp"
          name: "scratch"
          subPath: "tmp"
        - mountPath: "/grant"
          name: "grant"
          readOnly: true
        - mountPath: "/trust"
          name: "trust"
          readOnly: true
      - command:
        - "/bin/bash"
        - "-c"
        - |
          # What the scripts of builds begin with: the variables and secrets of spec.build.variables.
          export_arguments() {
            for name in ${MANDALA_ARGUMENTS:-} ${MANDALA_SECRETS:-}; do eval "export $name=\"\$MANDALA_ARGUMENT_$name\""; done
          }

          # Copies its input, with *** for each line of a secret that has four characters or more.
          mask() (
            [ -n "${MANDALA_SECRETS:-}" ] || exec cat
            secrets=$(for name in $MANDALA_SECRETS; do printenv "MANDALA_ARGUMENT_$name"; done | tr -d '\r' | sed -n '/..../p')
            set -f
            IFS='
          '
            while read -r line || [ -n "$line" ]; do
              for secret in $secrets; do
                while :; do
                  case $line in
                    *"$secret"*) line="${line%%"$secret"*}***${line#*"$secret"}" ;;
                    *) break ;;
                  esac
                done
              done
              printf '%s\n' "$line"
            done
          )
          # The step that executes a Dockerfile, as root of the pod's user namespace: on the node that is an unprivileged user. The steps of the
          # Dockerfile run here, so nothing here may be worth having. What is left is an image in /image, in the layout of the OCI.
          # Exit 0: done; 2: the tenant must change the source; 75: a passing fault, to be tried again.
          set -euo pipefail
          umask 022

          fail() {
            echo "$1" >&2
            exit 2
          }

          # A cluster that does not know user namespaces leaves them out without a word, and root would be root.
          read -r _ outside _ </proc/self/uid_map
          if [ "$outside" = 0 ]; then
            fail "This node has no user namespaces for pods, so it builds no Dockerfiles: the provider has to give it Kubernetes 1.33 or later, containerd 2 or CRI-O, and Linux 6.3 or later."
          fi

          mkdir -p /storage/tmp /storage/helpers
          # Buildah looks for its network program at its start and never runs it: steps use the network of the pod.
          printf '#!/bin/sh\nexit 1\n' >/storage/helpers/netavark
          chmod 755 /storage/helpers/netavark
          program=(buildah --root /storage/root --runroot /storage/run --storage-driver vfs)
          context=/work/source${MANDALA_DIRECTORY:+/$MANDALA_DIRECTORY}

          # Hard limits: nobody below can raise them again. The kernel counts the processes of a user namespace together, whoever they run as.
          # This shell keeps its own, so that it can go on when they are used up.
          limit() {
            ulimit -u "$MANDALA_PROCESSES"
            ulimit -f "$MANDALA_DISK_KILOBYTES"
            ulimit -c 0
          }

          # Mirrors and certificates of the node, one in a line: the steps find them in their environment, and the image does not have them.
          variables=()
          while IFS= read -r variable; do
            if [ -n "$variable" ]; then variables+=(--env "$variable" --unsetenv "${variable%%=*}"); fi
          done </etc/mandala-buildah/variables
          # The history would keep the values of arguments.
          for name in ${MANDALA_ARGUMENTS:-}; do value=MANDALA_ARGUMENT_$name; variables+=(--omit-history --build-arg "$name=${!value}"); done
          for name in ${MANDALA_SECRETS:-}; do variables+=(--secret "id=$name,env=MANDALA_ARGUMENT_$name"); done
          [ -z "${MANDALA_STAGE:-}" ] || variables+=(--target "$MANDALA_STAGE")

          build() {
            limit
            # No layer but the base's and one of all steps; times that are the same each time.
            "${program[@]}" build --isolation chroot --network host --timestamp 0 --layers=false --format oci "${variables[@]}" \
              --file "$context/$MANDALA_DOCKERFILE" --tag localhost/image "$context" 2>&1 &&
              "${program[@]}" push --quiet localhost/image oci:/image:latest 2>&1
          }

          # This shell is process 1 of the container, which nobody in it can end. It watches what is written: the kubelet does so too, but
          # only once a minute. What is written into files that are deleted shows in the room that the disk has left.
          written() { du -skc /storage /image 2>/dev/null | tail -n 1 | cut -f 1; }
          free_percent() { local used; used=$(df --output=pcent /storage | tail -n 1); used=${used//[ %]/}; echo $((100 - used)); }

          { code=0; build || code=$?; echo "$code" >/storage/exit; } | mask | tee /storage/log &
          builder=$!
          look_again=0
          # Steps may leave processes behind that hold on to the log, and may end the build itself, but not this shell.
          while [ ! -s /storage/exit ] && kill -0 "$builder" 2>/dev/null; do
            for _ in 1 2 3 4 5; do [ -s /storage/exit ] || sleep 0.2; done
            begun=${EPOCHREALTIME/[.,]/}
            if [ "$begun" -ge "$look_again" ]; then
              if [ "$(written)" -gt "$MANDALA_DISK_KILOBYTES" ]; then
                fail "The build wrote more than $((MANDALA_DISK_KILOBYTES / 1024)) MiB to disk, which is what one may: let it write less, or ask the provider to raise build.dockerfile.diskBytes."
              fi
              # Counting many files takes long: it gets a twentieth of the time.
              ended=${EPOCHREALTIME/[.,]/}
              look_again=$((ended + 20 * (ended - begun)))
            fi
            if [ "$(free_percent)" -lt 5 ]; then
              fail "The build was stopped because the disk of the node is nearly full: let it write less, or ask the provider for larger disks."
            fi
          done
          sleep 0.1
          code=$(cat /storage/exit 2>/dev/null || echo 1)

          if [ "$code" != 0 ]; then
            # Several lines where several registries were asked.
            last=$(tail -n 5 /storage/log)
            # The words are buildah's own, from before a step begins. It then tries the next registry, whose error must not hide this one.
            if grep -Eq '(ApplyLayer|running subprocess|[Mm]ount .*flags: 0x).*permission denied' <<<"$last" && grep -q mount <<<"$last" &&
              grep -qs '(enforce)' /proc/self/attr/current /proc/self/attr/apparmor/current; then
              fail "This node runs builds under an AppArmor profile that forbids the mounts of buildah: the provider has to load one that allows them, and name it in build.dockerfile.appArmorProfile."
            fi
            # The base image could not be fetched because somebody does not answer.
            if grep -Eq '^Error: |errors? occurred while pulling' <<<"$last" &&
              grep -Eq '(initializing source|pinging container registry|reading blob|copying system image|fetching target platform)' <<<"$last" &&
              grep -Eq 'connection refused|connection reset|i/o timeout|TLS handshake timeout|no such host|server misbehaving|network is unreachable|no route to host|unexpected EOF|toomanyrequests|50[0234] ' <<<"$last"; then
              exit 75
            fi
            if grep -Eq 'unshare\(CLONE_NEWUSER\): (Operation not permitted|Permission denied)' <<<"$last"; then
              fail "This node forbids builds to create namespaces: the provider has to turn off the kubelet's seccompDefault, or allow them in the AppArmor profile of builds."
            fi
            # No pipe: grep leaves at its first match, and tail would fail on it.
            if grep -Eq 'Cannot fork|fork: retry|Resource temporarily unavailable|failed to create new OS thread' <<<"$(tail -n 200 /storage/log)"; then
              fail "A step started more processes and threads than a build may have at a time ($MANDALA_PROCESSES): let it start fewer, or ask the provider to raise build.dockerfile.processes."
            fi
            if grep -Eq 'exit status 137|signal: killed|Killed' <<<"$last"; then
              fail "A step was killed, most likely because it used more memory than a build has: let it use less, or ask the provider to raise build.memory."
            fi
            exit 2
          fi
          chmod -R a+rX /image
        env:
        - name: "CONTAINERS_CONF"
          value: "/etc/mandala-buildah/containers.conf"
        - name: "CONTAINERS_REGISTRIES_CONF"
          value: "/etc/mandala-buildah/registries.conf"
        - name: "HOME"
          value: "/tmp"
        - name: "MANDALA_DIRECTORY"
          value: "packages/hello"
        - name: "MANDALA_DISK_KILOBYTES"
          value: "10485760"
        - name: "MANDALA_DOCKERFILE"
          value: "docker/Dockerfile"
        - name: "MANDALA_PROCESSES"
          value: "1024"
        - name: "REGISTRY_AUTH_FILE"
          value: "/etc/mandala-buildah/auth.json"
        - name: "SSL_CERT_FILE"
          value: "/trust/ca.crt"
        - name: "TMPDIR"
          value: "/storage/tmp"
        image: "registry/buildah:1"
        imagePullPolicy: "IfNotPresent"
        name: "dockerfile"
        resources:
          limits:
            cpu: "1"
            memory: "1Gi"
            ephemeral-storage: "11005853696"
          requests:
            cpu: "250m"
            memory: "1Gi"
            ephemeral-storage: "64Mi"
        securityContext:
          capabilities:
            drop:
            - "NET_RAW"
          runAsGroup: 0
          runAsUser: 0
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/trust"
          name: "trust"
          readOnly: true
        - mountPath: "/work"
          name: "work"
        - mountPath: "/storage"
          name: "storage"
        - mountPath: "/image"
          name: "image"
        - mountPath: "/etc/mandala-buildah"
          name: "buildah"
          readOnly: true
      restartPolicy: "Never"
      securityContext:
        fsGroup: 65532
      serviceAccountName: "agent"
      terminationGracePeriodSeconds: 5
      volumes:
      - emptyDir:
          sizeLimit: "2415919104"
        name: "work"
      - emptyDir:
          sizeLimit: "64Mi"
        name: "scratch"
      - emptyDir:
          sizeLimit: "11005853696"
        name: "storage"
      - emptyDir:
          sizeLimit: "11005853696"
        name: "image"
      - name: "grant"
        secret:
          defaultMode: 288
          items:
          - key: "host"
            path: "host"
          - key: "username"
            path: "username"
          - key: "password"
            path: "password"
          secretName: "hello-build-baf9ead07797"
      - name: "buildah"
        secret:
          defaultMode: 288
          items:
          - key: "auth.json"
            path: "auth.json"
          - key: "registries.conf"
            path: "registries.conf"
          - key: "containers.conf"
            path: "containers.conf"
          - key: "variables"
            path: "variables"
          secretName: "hello-build-baf9ead07797"
      - emptyDir:
          sizeLimit: "11005853696"
        name: "layers"
      - configMap:
          name: "mandala-trust"
          optional: true
        name: "trust"
  ttlSecondsAfterFinished: 3600
