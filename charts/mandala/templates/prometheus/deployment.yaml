{{- if (.Values.prometheus).enabled }}
{{- $values := .Values.prometheus }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: mandala-prometheus
  labels: {{- include "mandala.labels" . | nindent 4 }}
data:
  prometheus.yml: |
    {{- include "mandala.prometheus.config" . | trim | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mandala-prometheus
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: prometheus
spec:
  replicas: 1
  revisionHistoryLimit: 3
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "mandala.selector" (list . "prometheus") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "mandala.selector" (list . "prometheus") | nindent 8 }}
      annotations:
        mandala.network/config-checksum: {{ include "mandala.prometheus.config" . | sha256sum }}
    spec:
      serviceAccountName: mandala-prometheus
      automountServiceAccountToken: true
      enableServiceLinks: false
      {{- include "mandala.pullSecrets" . | nindent 6 }}
      priorityClassName: {{ include "mandala.priorityClass" . }}
      {{- with $values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext: {{- include "mandala.podSecurityContext" . | nindent 8 }}
      containers:
        - name: prometheus
          image: {{ include "mandala.mirrored" (list . .Values.images.prometheus) }}
          imagePullPolicy: {{ .Values.images.pullPolicy }}
          args:
            - --config.file=/etc/mandala-prometheus/prometheus.yml
            - --storage.tsdb.path=/data
            - --storage.tsdb.retention.time={{ $values.retention }}
            - --storage.tsdb.retention.size={{ $values.retentionSize }}
          ports:
            - {name: http, containerPort: 9090}
          readinessProbe:
            httpGet: {path: /-/ready, port: http}
            periodSeconds: 2
            timeoutSeconds: 10
          livenessProbe:
            httpGet: {path: /-/healthy, port: http}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 18
          resources: {{- toYaml $values.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/mandala-prometheus, readOnly: true}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap: {name: mandala-prometheus}
        - name: data
          persistentVolumeClaim: {claimName: {{ $values.storage.existingClaim | default "mandala-prometheus" }}}
---
apiVersion: v1
kind: Service
metadata:
  name: mandala-prometheus
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: prometheus
spec:
  selector: {{- include "mandala.selector" (list . "prometheus") | nindent 4 }}
  ports:
    - {name: http, port: 9090, targetPort: http}
{{- if not $values.storage.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: mandala-prometheus
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    # It may hold usage that is not charged yet.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with $values.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests: {storage: {{ $values.storage.size }}}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# It has no login, so only the release's pods may ask. Egress is open, because many networks cannot select kubelets.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-prometheus
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "prometheus") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
      from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: mandala, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
{{- end }}
{{- end }}
