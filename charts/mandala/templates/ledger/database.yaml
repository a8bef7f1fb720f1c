{{- if include "mandala.ledger.own" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: mandala-ledger
  labels: {{- include "mandala.labels" . | nindent 4 }}
data:
  start.sh: |
    {{- .Files.Get "files/ledger/start.sh" | nindent 4 }}
  probe.sh: |
    {{- .Files.Get "files/ledger/probe.sh" | nindent 4 }}
---
# Never two at once on one volume, which a StatefulSet promises.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mandala-ledger
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: ledger
spec:
  replicas: 1
  serviceName: mandala-ledger
  revisionHistoryLimit: 3
  # Else a pod that never became ready is never replaced by a better one.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "mandala.selector" (list . "ledger") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "mandala.selector" (list . "ledger") | nindent 8 }}
      annotations:
        mandala.network/config-checksum: {{ .Files.Get "files/ledger/start.sh" | sha256sum }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      {{- include "mandala.pullSecrets" . | nindent 6 }}
      priorityClassName: {{ include "mandala.priorityClass" . }}
      {{- with .Values.ledger.database.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.ledger.database.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.ledger.database.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext: {{- include "mandala.podSecurityContext" . | nindent 8 }}
      containers:
        - name: mysql
          image: {{ include "mandala.mirrored" (list . .Values.images.mysql) }}
          imagePullPolicy: {{ .Values.images.pullPolicy }}
          command: [/bin/sh, /etc/mandala-ledger/start.sh]
          env:
            - name: LEDGER_USER
              valueFrom: {secretKeyRef: {name: {{ include "mandala.ledger.credentials" . }}, key: user}}
            - name: LEDGER_PASSWORD
              valueFrom: {secretKeyRef: {name: {{ include "mandala.ledger.credentials" . }}, key: password}}
            - {name: LEDGER_CACHE_BYTES, value: {{ int64 .Values.ledger.database.cacheBytes | quote }}}
          ports:
            - {name: mysql, containerPort: 3306}
          # A server that starts after a crash may have a lot to repair: half an hour.
          startupProbe:
            exec: {command: [/bin/sh, /etc/mandala-ledger/probe.sh]}
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 900
          # Only the port from then on: a server that is busy is neither killed nor taken out of its Service, and no client is started.
          readinessProbe:
            tcpSocket: {port: mysql}
            periodSeconds: 10
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket: {port: mysql}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 9
          # The last lines of a server that crashed are in its pod's status.
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{- toYaml .Values.ledger.database.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: scripts, mountPath: /etc/mandala-ledger, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: scripts
          configMap: {name: mandala-ledger}
        - name: data
          persistentVolumeClaim: {claimName: {{ .Values.ledger.database.storage.existingClaim | default "mandala-ledger" }}}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: mandala-ledger
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: ledger
spec:
  selector: {{- include "mandala.selector" (list . "ledger") | nindent 4 }}
  ports:
    - {name: mysql, port: 3306, targetPort: mysql}
{{- if not .Values.ledger.database.storage.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: mandala-ledger
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    # Holds all balances.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.ledger.database.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests: {storage: {{ .Values.ledger.database.storage.size }}}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# No egress. The CLI connects by port-forward, which network policies do not affect.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-ledger
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "ledger") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress: []
  ingress:
    - ports: [{port: mysql}]
      from:
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list . "operator") | nindent 14 }}
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list . "billing") | nindent 14 }}
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list . "bridge") | nindent 14 }}
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list . "gateway") | nindent 14 }}
        {{- if (.Values.backup).schedule }}
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list . "backup") | nindent 14 }}
        {{- end }}
{{- end }}
{{- end }}
