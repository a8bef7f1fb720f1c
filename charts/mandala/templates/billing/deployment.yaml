{{- if include "mandala.billing.enabled" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: mandala-billing
  labels: {{- include "mandala.labels" . | nindent 4 }}
data:
  billing.yaml: |
    {{- include "mandala.billing.config" . | nindent 4 }}
  rules.json: {{ include "mandala.alertRules" . | fromYaml | toJson | quote }}
---
# Billing needs no cluster permissions: it reads Prometheus and the ledger.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mandala-billing
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: billing
spec:
  replicas: {{ .Values.billing.replicas }}
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "mandala.selector" (list . "billing") | nindent 6 }}
  strategy:
    # Two at a time charge nothing twice.
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {{- include "mandala.selector" (list . "billing") | nindent 8 }}
      annotations:
        mandala.network/config-checksum: {{ print (include "mandala.billing.config" .) (include "mandala.alertRules" .) | sha256sum }}
        {{- if .Values.metrics.annotations }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /metrics
        {{- end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      {{- include "mandala.pullSecrets" . | nindent 6 }}
      priorityClassName: {{ include "mandala.priorityClass" . }}
      {{- with .Values.billing.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.billing.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.billing.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext: {{- include "mandala.podSecurityContext" . | nindent 8 }}
      containers:
        - name: billing
          image: {{ include "mandala.image" (list . "billing") }}
          imagePullPolicy: {{ .Values.images.pullPolicy }}
          env:
            - {{ include "mandala.logLevel" . }}
          ports:
            - {name: http, containerPort: 8081}
          {{- include "mandala.probes" (dict "port" "http") | nindent 10 }}
          resources: {{- toYaml .Values.billing.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/mandala, readOnly: true}
            {{- include "mandala.ledger.volumeMounts" . | nindent 12 }}
            - {name: node-key, mountPath: /etc/mandala-node-key, readOnly: true}
            {{- with include "mandala.prometheus.volumeMounts" . | trim }}
            {{- . | nindent 12 }}
            {{- end }}
            {{- if .Values.billing.alerts.mail.passwordSecret }}
            - {name: mail, mountPath: /etc/mandala-mail, readOnly: true}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: mandala-billing}
        {{- include "mandala.ledger.volumes" . | nindent 8 }}
        - name: node-key
          secret: {secretName: {{ include "mandala.ledger.nodeKey" . }}, defaultMode: 0440}
        {{- with include "mandala.prometheus.volumes" . | trim }}
        {{- . | nindent 8 }}
        {{- end }}
        {{- with .Values.billing.alerts.mail.passwordSecret }}
        - name: mail
          secret: {secretName: {{ . }}, items: [{key: password, path: password}], defaultMode: 0440}
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
{{- if gt (int .Values.billing.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mandala-billing
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "mandala.selector" (list . "billing") | nindent 6 }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# Egress to Prometheus, the ledger, mail servers and webhooks, but not to projects. Ingress only for metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-billing
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "billing") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: http}]
      from: {{- include "mandala.metricsFrom" . | nindent 8 }}
  egress:
    - to:
        - namespaceSelector:
            matchExpressions: [{key: mandala.network/project, operator: DoesNotExist}]
        - ipBlock: {cidr: 0.0.0.0/0}
        - ipBlock: {cidr: "::/0"}
{{- end }}
{{- end }}
