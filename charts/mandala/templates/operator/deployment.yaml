apiVersion: apps/v1
kind: Deployment
metadata:
  name: mandala-operator
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: operator
spec:
  replicas: {{ .Values.operator.replicas }}
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "mandala.selector" (list . "operator") | nindent 6 }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels:
        {{- include "mandala.selector" (list . "operator") | nindent 8 }}
        {{- with .Values.operator.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # A changed configuration rolls the pods; the operator reads it once, at its start.
        mandala.network/config-checksum: {{ include "mandala.config" . | sha256sum }}
        {{- with .Values.trust.bundle }}
        mandala.network/trust-checksum: {{ . | sha256sum }}
        {{- end }}
        {{- with .Values.tls.acme.caBundle }}
        mandala.network/acme-checksum: {{ . | sha256sum }}
        {{- end }}
        {{- if .Values.metrics.annotations }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /metrics
        {{- end }}
        {{- with .Values.operator.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: mandala-operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      {{- include "mandala.pullSecrets" . | nindent 6 }}
      {{- with .Values.operator.priorityClassName }}
      priorityClassName: {{ . }}
      {{- else }}
      priorityClassName: {{ include "mandala.priorityClass" . }}
      {{- end }}
      {{- with .Values.operator.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.operator.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.operator.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "mandala.selector" (list . "operator") | nindent 14 }}
          matchLabelKeys: [pod-template-hash]
      securityContext: {{- include "mandala.podSecurityContext" . | nindent 8 }}
      containers:
        - name: operator
          image: {{ include "mandala.image" (list . "operator") }}
          imagePullPolicy: {{ .Values.images.pullPolicy }}
          env:
            - {{ include "mandala.logLevel" . }}
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            {{- with .Values.operator.javaOptions }}
            - name: JAVA_TOOL_OPTIONS
              value: {{ . | quote }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8081}
            - {name: token, containerPort: 8082}
          {{- if (.Values.webhook).enabled }}
            - {name: webhook, containerPort: {{ int .Values.webhook.port }}}
          lifecycle:
            # Keeps answering until the API server has stopped sending reviews to this pod.
            preStop: {sleep: {seconds: 2}}
          {{- end }}
          {{- include "mandala.probes" (dict "port" "http") | nindent 10 }}
          resources: {{- toYaml .Values.operator.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/mandala, readOnly: true}
            - {name: token-key, mountPath: /etc/mandala-registry, readOnly: true}
            - {name: receipt-key, mountPath: /etc/mandala-receipts, readOnly: true}
            {{- if .Values.ledger.enabled }}
            {{- include "mandala.ledger.volumeMounts" . | nindent 12 }}
            {{- end }}
            {{- if include "mandala.trust.configMap" . }}
            - {name: trust, mountPath: /etc/mandala-trust, readOnly: true}
            {{- end }}
            {{- if .Values.tls.acme.caBundle }}
            - {name: acme-ca, mountPath: /etc/mandala-acme, readOnly: true}
            {{- end }}
            {{- with include "mandala.prometheus.volumeMounts" . | trim }}
            {{- . | nindent 12 }}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: mandala-operator}
        - name: token-key
          secret: {secretName: {{ include "mandala.registry.tokenSecret" . }}, defaultMode: 0440}
        - name: receipt-key
          secret: {secretName: {{ (.Values.jobs.receiptKey).existingSecret | default "mandala-receipt-key" }}, defaultMode: 0440}
        {{- if .Values.ledger.enabled }}
        {{- include "mandala.ledger.volumes" . | nindent 8 }}
        {{- end }}
        {{- with include "mandala.trust.configMap" . }}
        - name: trust
          configMap: {name: {{ . }}}
        {{- end }}
        {{- if .Values.tls.acme.caBundle }}
        - name: acme-ca
          configMap: {name: mandala-acme-ca}
        {{- end }}
        {{- with include "mandala.prometheus.volumes" . | trim }}
        {{- . | nindent 8 }}
        {{- end }}
        - name: tmp
          # Two bundles are read at a time, each beside its program.
          emptyDir: {sizeLimit: {{ add 67108864 (mul 4 (int64 .Values.spores.maxBundleBytes)) | quote }}}
{{- if gt (int .Values.operator.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mandala-operator
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "mandala.selector" (list . "operator") | nindent 6 }}
{{- end }}
