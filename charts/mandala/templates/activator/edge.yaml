{{- if and .Values.activator.enabled .Values.edge.enabled }}
{{- $hosts := .Values.edge.hosts | default (list (include "mandala.domain" .)) }}
# Routes to all spores. The activator picks one by path prefix and strips the prefix.
apiVersion: v1
kind: Service
metadata:
  name: mandala-edge
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  selector: {{- include "mandala.selector" (list . "activator") | nindent 4 }}
  ports:
    - {name: http, port: 80, targetPort: edge}
{{- if .Values.edge.gateway.parentRefs }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: mandala-edge
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  parentRefs: {{- toYaml .Values.edge.gateway.parentRefs | nindent 4 }}
  hostnames: {{- toYaml $hosts | nindent 4 }}
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      backendRefs:
        - {name: mandala-edge, port: 80}
{{- else if and .Values.edge.ingress.enabled (include "mandala.routes.gateway" .) }}
---
{{ include "mandala.routes.head" (list . "mandala-edge" $hosts) }}
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      backendRefs:
        - {name: mandala-edge, port: 80}
{{- else if .Values.edge.ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: mandala-edge
  labels: {{- include "mandala.labels" . | nindent 4 }}
  {{- with include "mandala.ingress.annotations" (list . "edge") }}
  annotations: {{- . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.edge.ingress.className | default .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- if eq .Values.url.scheme "https" }}
  tls:
    - hosts: {{- toYaml $hosts | nindent 8 }}
      secretName: {{ .Values.edge.ingress.tlsSecretName | default "mandala-edge-tls" }}
  {{- end }}
  rules:
    {{- range $hosts }}
    - host: {{ . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: mandala-edge, port: {name: http}}}
    {{- end }}
{{- end }}
{{- end }}
