{{/* The name of the Gateway that serves all hosts, or nothing if Ingresses do. */}}
{{- define "mandala.routes.gateway" -}}
{{- (.Values.ingress.gateway).name | default "" -}}
{{- end }}

{{- define "mandala.routes.namespace" -}}
{{- .Values.ingress.gateway.namespace | default .Values.ingress.namespace -}}
{{- end }}

{{/* An HTTPRoute up to its rules: (list . "mandala-bridge" (list "bridge.example.com")). */}}
{{- define "mandala.routes.head" -}}
{{- $root := index . 0 -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ index . 1 }}
  labels: {{- include "mandala.labels" $root | nindent 4 }}
spec:
  parentRefs:
    {{- range $root.Values.ingress.gateway.listeners | default (list "") }}
    - name: {{ include "mandala.routes.gateway" $root | quote }}
      namespace: {{ include "mandala.routes.namespace" $root | quote }}
      {{- with . }}
      sectionName: {{ . | quote }}
      {{- end }}
    {{- end }}
  hostnames: {{- toYaml (index . 2) | nindent 4 }}
{{- end }}
