{{- /* Both are made once and kept: lookup finds what an earlier installation made. */}}
{{- if not .Values.registry.token.existingSecret }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace "mandala-registry-token" }}
# The key that signs registry tokens, and the certificate by which the registry trusts it.
apiVersion: v1
kind: Secret
metadata:
  name: mandala-registry-token
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    # Tokens and grants in use are signed with it: a new key would lock every project out until its credentials are renewed.
    helm.sh/resource-policy: keep
    {{- include "mandala.generatedKey" "registry.token.existingSecret" | nindent 4 }}
type: kubernetes.io/tls
data:
  {{- if $kept }}
  tls.crt: {{ index $kept.data "tls.crt" }}
  tls.key: {{ index $kept.data "tls.key" }}
  {{- else }}
  {{- $made := genSelfSignedCert "mandala-registry-token" nil nil 3650 }}
  tls.crt: {{ $made.Cert | b64enc }}
  tls.key: {{ $made.Key | b64enc }}
  {{- end }}
---
{{- end }}
{{- if and .Values.registry.enabled (not (.Values.registry.uploadKey).existingSecret) }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace "mandala-registry" }}
# With it the registry signs the state of an upload, so that the upload goes on after a restart or at another replica.
apiVersion: v1
kind: Secret
metadata:
  name: mandala-registry
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    {{- include "mandala.generatedKey" "registry.uploadKey.existingSecret" | nindent 4 }}
type: Opaque
data:
  http-secret: {{ if $kept }}{{ index $kept.data "http-secret" }}{{ else }}{{ randAlphaNum 40 | b64enc }}{{ end }}
{{- end }}
