{{- if .Values.registry.ingress.enabled }}
{{- $host := include "mandala.registry.host" . }}
{{- if contains ":" $host }}
{{- fail (printf "registry.host: an Ingress cannot serve %q, which has a port; leave the port out or set registry.ingress.enabled=false" $host) }}
{{- end }}
{{- if include "mandala.routes.gateway" . }}
{{ include "mandala.routes.head" (list . "mandala-registry" (list $host)) }}
  rules:
    - matches:
        - path: {type: Exact, value: /token}
      backendRefs:
        - {name: mandala-token, port: 8082}
    {{- if .Values.registry.enabled }}
    - matches:
        - path: {type: PathPrefix, value: /v2}
      backendRefs:
        - {name: mandala-registry, port: {{ .Values.registry.port }}}
    {{- end }}
{{- else }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: mandala-registry
  labels: {{- include "mandala.labels" . | nindent 4 }}
  {{- with include "mandala.ingress.annotations" (list . "registry") }}
  annotations: {{- . | nindent 4 }}
  {{- end }}
spec:
  {{- with include "mandala.ingress.className" (list . "registry") }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- if not .Values.registry.insecure }}
  tls:
    - hosts: [{{ $host }}]
      secretName: {{ .Values.registry.ingress.tlsSecretName | default "mandala-registry-tls" }}
  {{- end }}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - path: /token
            pathType: Exact
            backend: {service: {name: mandala-token, port: {name: token}}}
          {{- if .Values.registry.enabled }}
          - path: /v2
            pathType: Prefix
            backend: {service: {name: mandala-registry, port: {name: registry}}}
          {{- end }}
{{- end }}
{{- end }}
