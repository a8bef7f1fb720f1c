{{- if .Values.registry.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: mandala-registry
  labels: {{- include "mandala.labels" . | nindent 4 }}
data:
  config.yml: |
    {{- include "mandala.registry.config" . | nindent 4 }}
{{- end }}

{{- define "mandala.registry.config" -}}
version: 0.1
log:
  level: info
  formatter: json
  accesslog: {disabled: true}
storage:
  {{- with .Values.registry.storage.driver }}
  {{- toYaml . | nindent 2 }}
  # Builds may reach the registry, but not necessarily the bucket.
  redirect: {disable: true}
  {{- else }}
  filesystem: {rootdirectory: /var/lib/registry}
  {{- end }}
  # An Agent's image and source are deleted with it.
  delete: {enabled: true}
http:
  addr: :5000
  {{- if .Values.registry.storage.driver }}
  # Without it, SIGTERM cuts the transfers in progress.
  draintimeout: 60s
  {{- end }}
  headers:
    X-Content-Type-Options: [nosniff]
  debug:
    addr: :5001
    prometheus: {enabled: true, path: /metrics}
health:
  storagedriver: {enabled: true, interval: 10s, threshold: 3}
auth:
  token:
    realm: {{ include "mandala.registry.realm" . | quote }}
    service: {{ .Values.registry.service | quote }}
    issuer: {{ .Values.registry.issuer | quote }}
    rootcertbundle: /etc/mandala-registry-token/tls.crt
    signingalgorithms: [RS256]
{{- end }}
