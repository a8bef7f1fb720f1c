{{- if include "mandala.bridge.enabled" . }}
{{- if not (.Values.bridge.access).existingSecret }}
{{- /* Made once and kept: lookup finds what an earlier installation made. */}}
{{- $kept := lookup "v1" "Secret" .Release.Namespace "mandala-access" }}
# With it the access proxy asks the bridge who a caller is, and settles paid calls. Nothing stored depends on it.
apiVersion: v1
kind: Secret
metadata:
  name: mandala-access
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    {{- include "mandala.generatedKey" "bridge.access.existingSecret" | nindent 4 }}
type: Opaque
data:
  token: {{ if $kept }}{{ index $kept.data "token" }}{{ else }}{{ randBytes 32 | sha256sum | b64enc }}{{ end }}
---
{{- end }}
# Apart from mandala-bridge, so that no route and no load balancer of that Service leads here.
apiVersion: v1
kind: Service
metadata:
  name: mandala-bridge-access
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  selector: {{- include "mandala.selector" (list . "bridge") | nindent 4 }}
  ports:
    - {name: access, port: 8087, targetPort: access}
{{- end }}
