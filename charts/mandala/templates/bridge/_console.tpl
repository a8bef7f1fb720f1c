{{/* The console's host, or nothing. It also serves the API, so a bridge without a route gets one only by console.host. */}}
{{- define "mandala.console.host" -}}
{{- if and (include "mandala.bridge.enabled" .) (.Values.console).enabled (or .Values.console.host .Values.bridge.ingress.enabled) -}}
{{- .Values.console.host | default (printf "console.%s" (include "mandala.domain" .)) -}}
{{- end -}}
{{- end }}

{{- define "mandala.console.url" -}}
{{- with include "mandala.console.host" . -}}
{{ $.Values.url.scheme }}://{{ . }}{{ with int $.Values.url.port }}:{{ . }}{{ end }}
{{- end -}}
{{- end }}

{{/* Those of the bridge, since uploads and streams pass here too. The certificate is the console's own. */}}
{{- define "mandala.console.annotations" -}}
{{- $own := dict "annotations" .Values.bridge.ingress.annotations "tlsSecretName" .Values.console.tlsSecretName -}}
{{- include "mandala.ingress.annotations" (list (dict "Values" (dict "ingress" .Values.ingress "console" (dict "ingress" $own))) "console") -}}
{{- end }}
