{{- if and (include "mandala.market.enabled" .) (not .Values.network.key.existingSecret) }}
{{- /* Made once and kept: lookup finds what an earlier installation made. */}}
{{- $kept := lookup "v1" "Secret" .Release.Namespace "mandala-network-key" }}
# The provider's identity on the open network (Ed25519). Its peer ID and its reputation belong to this key.
apiVersion: v1
kind: Secret
metadata:
  name: mandala-network-key
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    {{- include "mandala.generatedKey" "network.key.existingSecret" | nindent 4 }}
type: Opaque
data:
  key: {{ if $kept }}{{ index $kept.data "key" }}{{ else }}{{ randBytes 32 | sha256sum | b64enc }}{{ end }}
{{- end }}
