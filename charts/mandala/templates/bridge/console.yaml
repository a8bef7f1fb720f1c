{{- with $host := include "mandala.console.host" . }}
{{- $domain := include "mandala.domain" $ }}
{{- if or (eq $host (include "mandala.bridge.host" $)) (eq $host (include "mandala.registry.host" $)) (hasSuffix (printf ".%s" $host) (printf ".%s" $domain)) }}
{{- fail (printf "console.host: %s is another part's host, or has the agents below it; choose one such as panel.%s" $host $domain) }}
{{- end }}
{{- if and (hasSuffix (printf ".%s" $domain) $host) (contains "." (trimSuffix (printf ".%s" $domain) $host)) }}
{{- fail (printf "console.host: %s could be an agent's host; choose one such as panel.%s" $host $domain) }}
{{- end }}
{{- if include "mandala.routes.gateway" $ }}
{{ include "mandala.routes.head" (list $ "mandala-console" (list $host)) }}
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      backendRefs:
        - {name: mandala-bridge, port: {{ $.Values.bridge.service.port }}}
{{- else }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: mandala-console
  labels: {{- include "mandala.labels" $ | nindent 4 }}
  {{- with include "mandala.console.annotations" $ }}
  annotations: {{- . | nindent 4 }}
  {{- end }}
spec:
  {{- with include "mandala.ingress.className" (list $ "bridge") }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- if eq $.Values.url.scheme "https" }}
  tls:
    - hosts: [{{ $host }}]
      secretName: {{ $.Values.console.tlsSecretName | default "mandala-console-tls" }}
  {{- end }}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: mandala-bridge, port: {name: http}}}
{{- end }}
{{- end }}
