{{- with .Values.tls.wildcard }}
{{- if .secretName }}
{{- if not .hosts }}
{{- fail (printf "tls.wildcard.hosts: list the hosts that the certificate covers, for example [\"*.demo.%s\"]" $.Values.domain) }}
{{- end }}
{{- range .hosts }}
{{- if not (hasSuffix (printf ".%s" $.Values.domain) .) }}
{{- fail (printf "tls.wildcard.hosts: %s is not below %s, the base domain of agents" . $.Values.domain) }}
{{- end }}
{{- if eq . (printf "*.%s" $.Values.domain) }}
{{- fail (printf "tls.wildcard.hosts: *.%s covers one level, and agents are two levels below %s: get a certificate for *.<project>.%s, with a name for each project" $.Values.domain $.Values.domain $.Values.domain) }}
{{- end }}
{{- end }}
{{- if include "mandala.routes.gateway" $ }}
# Lets the Gateway's listeners name the certificate.
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata:
  name: mandala-wildcard
  labels: {{- include "mandala.labels" $ | nindent 4 }}
spec:
  from:
    - {group: gateway.networking.k8s.io, kind: Gateway, namespace: {{ include "mandala.routes.namespace" $ | quote }}}
  to:
    - {group: "", kind: Secret, name: {{ .secretName | quote }}}
{{- else }}
# Passes the certificate to the ingress controller for all hosts it covers. A copy in project namespaces would expose the key. The path is
# unused.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: mandala-wildcard
  labels: {{- include "mandala.labels" $ | nindent 4 }}
spec:
  {{- with $.Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls:
    - hosts: {{- toYaml .hosts | nindent 8 }}
      secretName: {{ .secretName }}
  rules:
    {{- range .hosts }}
    - host: {{ . | quote }}
      http:
        paths:
          - path: /.well-known/mandala-certificate
            pathType: Exact
            backend: {service: {name: mandala-token, port: {name: token}}}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
