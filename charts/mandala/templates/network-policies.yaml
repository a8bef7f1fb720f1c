{{- if .Values.networkPolicy.enabled }}
# The token endpoint is open to all; metrics are closed to projects. Egress is open, because many networks cannot select the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-operator
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "operator") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: token}]
    {{- if (.Values.webhook).enabled }}
    - ports: [{port: webhook}]
      {{- with .Values.networkPolicy.webhookFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    - ports: [{port: http}]
      from: {{- include "mandala.metricsFrom" . | nindent 8 }}
{{- if .Values.registry.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-registry
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "registry") | nindent 6 }}
  {{- if .Values.registry.storage.driver }}
  # Egress is open, for the bucket and the cloud's credential service.
  policyTypes: [Ingress]
  {{- else }}
  # No egress: the registry verifies tokens with its certificate.
  policyTypes: [Ingress, Egress]
  egress: []
  {{- end }}
  ingress:
    - ports: [{port: registry}]
      {{- with .Values.networkPolicy.registryFrom }}
      from:
        - namespaceSelector:
            matchExpressions: [{key: mandala.network/project, operator: Exists}]
          podSelector:
            matchLabels: {mandala.network/component: build}
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list $ "bridge") | nindent 14 }}
        {{- if ($.Values.backup).schedule }}
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list $ "backup") | nindent 14 }}
        {{- end }}
        {{- toYaml . | nindent 8 }}
        {{- if $.Values.registry.ingress.enabled }}
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: {{ $.Values.ingress.namespace }}}
        {{- range $.Values.network.loadBalancerCidrs }}
        - ipBlock: {cidr: {{ . | quote }}}
        {{- end }}
        {{- end }}
      {{- end }}
    - ports: [{port: debug}]
      from: {{- include "mandala.metricsFrom" . | nindent 8 }}
{{- end }}
{{- end }}

{{- define "mandala.metricsFrom" -}}
{{- with .Values.networkPolicy.metricsFrom -}}
{{- toYaml . -}}
{{- else -}}
- namespaceSelector:
    matchExpressions: [{key: mandala.network/project, operator: DoesNotExist}]
{{- end -}}
{{- end }}
