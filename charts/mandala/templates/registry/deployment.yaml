{{- if .Values.registry.enabled }}
{{- $bucket := .Values.registry.storage.driver }}
{{- $replicas := int (.Values.registry.replicas | default 1) }}
{{- if and (gt $replicas 1) (not $bucket) }}
{{- fail "registry.replicas: several replicas need object storage; set registry.storage.driver, or keep one" }}
{{- end }}
{{- if and $bucket $bucket.s3 (regexMatch ":3[.](0|0[.][0-9]+|1[.][01])(@|$)" .Values.images.registry) }}
{{- fail (printf "images.registry: on S3, %s leaves images out of its lists, and so out of backups; use 3.1.2 or later" .Values.images.registry) }}
{{- end }}
{{- $trust := and $bucket (include "mandala.trust.configMap" .) }}
{{- if $bucket }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mandala-registry
  labels: {{- include "mandala.labels" . | nindent 4 }}
  {{- with (.Values.serviceAccountAnnotations).registry }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mandala-registry
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: registry
spec:
  replicas: {{ $replicas }}
  revisionHistoryLimit: 3
  {{- if $bucket }}
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  {{- else }}
  # One writer per volume, and most volumes can be mounted by one pod only.
  strategy: {type: Recreate}
  {{- end }}
  selector:
    matchLabels: {{- include "mandala.selector" (list . "registry") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "mandala.selector" (list . "registry") | nindent 8 }}
      annotations:
        mandala.network/config-checksum: {{ include "mandala.registry.config" . | sha256sum }}
        {{- if .Values.metrics.annotations }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "5001"
        prometheus.io/path: /metrics
        {{- end }}
    spec:
      {{- if $bucket }}
      serviceAccountName: mandala-registry
      # The pause before it stops, and http.draintimeout.
      terminationGracePeriodSeconds: 70
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "mandala.selector" (list . "registry") | nindent 14 }}
          matchLabelKeys: [pod-template-hash]
      {{- end }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- include "mandala.pullSecrets" . | nindent 6 }}
      priorityClassName: {{ include "mandala.priorityClass" . }}
      {{- with .Values.registry.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.registry.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.registry.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext: {{- include "mandala.registry.podSecurityContext" . | nindent 8 }}
      containers:
        - name: registry
          image: {{ include "mandala.mirrored" (list . .Values.images.registry) }}
          imagePullPolicy: {{ .Values.images.pullPolicy }}
          # Both the official image and a plain one whose entry is the program take these.
          args: [serve, /etc/mandala-registry/config.yml]
          {{- with .Values.registry.storage.credentialsSecret }}
          envFrom: [{secretRef: {name: {{ . }}}}]
          {{- end }}
          env:
            - name: REGISTRY_HTTP_SECRET
              valueFrom: {secretKeyRef: {name: {{ (.Values.registry.uploadKey).existingSecret | default "mandala-registry" }}, key: http-secret}}
            # Without it the registry looks for a collector on localhost and logs that there is none.
            - {name: OTEL_TRACES_EXPORTER, value: none}
            {{- if $trust }}
            # For the bucket's certificate, beside the image's own roots.
            - {name: SSL_CERT_DIR, value: /etc/mandala-trust}
            {{- end }}
          {{- if $bucket }}
          lifecycle:
            preStop: {sleep: {seconds: 5}}
          {{- end }}
          ports:
            - {name: registry, containerPort: 5000}
            - {name: debug, containerPort: 5001}
          startupProbe:
            httpGet: {path: /, port: registry}
            periodSeconds: 1
            timeoutSeconds: 10
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /debug/health, port: debug}
            periodSeconds: 5
            timeoutSeconds: 10
          livenessProbe:
            httpGet: {path: /, port: registry}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 18
          resources: {{- toYaml .Values.registry.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/mandala-registry, readOnly: true}
            - {name: token-certificate, mountPath: /etc/mandala-registry-token, readOnly: true}
            {{- if not $bucket }}
            - {name: data, mountPath: /var/lib/registry}
            {{- end }}
            {{- if $trust }}
            - {name: trust, mountPath: /etc/mandala-trust, readOnly: true}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: mandala-registry}
        - name: token-certificate
          secret:
            secretName: {{ include "mandala.registry.tokenSecret" . }}
            # The certificate alone: the registry has no use for the key.
            items: [{key: tls.crt, path: tls.crt}]
        {{- if not $bucket }}
        - name: data
          persistentVolumeClaim: {claimName: {{ .Values.registry.storage.existingClaim | default "mandala-registry" }}}
        {{- end }}
        {{- with $trust }}
        - name: trust
          configMap: {name: {{ . }}}
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
{{- if gt $replicas 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mandala-registry
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "mandala.selector" (list . "registry") | nindent 6 }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: mandala-registry
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: registry
spec:
  {{- with .Values.registry.clusterIP }}
  clusterIP: {{ . }}
  {{- end }}
  selector: {{- include "mandala.selector" (list . "registry") | nindent 4 }}
  ports:
    - {name: registry, port: {{ .Values.registry.port }}, targetPort: registry}
{{- if not (or $bucket .Values.registry.storage.existingClaim) }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: mandala-registry
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    # Agents that run were pulled from it.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.registry.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests: {storage: {{ .Values.registry.storage.size }}}
{{- end }}
{{- end }}
