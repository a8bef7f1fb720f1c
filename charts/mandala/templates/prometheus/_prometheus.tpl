{{/* Points billing and the operator at the chart's Prometheus. Prints nothing. */}}
{{- define "mandala.prometheus.connect" -}}
{{- $source := .Values.billing.prometheus -}}
{{- if $source.url }}{{ fail "prometheus.enabled: billing.prometheus.url names another Prometheus; set only one of them" }}{{ end -}}
{{- if not .Values.prometheus.storage }}{{ fail "prometheus.enabled: --reuse-values omits its defaults; use --reset-then-reuse-values" }}{{ end -}}
{{- if not .Values.metrics.annotations }}{{ fail "prometheus.enabled: it finds Mandala's pods by their annotations; set metrics.annotations=true" }}{{ end -}}
{{- $_ := set $source "url" (printf "http://mandala-prometheus.%s.svc:9090" .Release.Namespace) -}}
{{- $traefik := printf "traefik_service_requests_total{namespace=%q,service=~\"NAMESPACE-AGENT(-door)?-http@kubernetes\"}" .Values.ingress.namespace -}}
{{- $_ := set $source "requests" ($source.requests | default $traefik) -}}
{{- with .Values.networkPolicy.metricsFrom -}}
{{- $own := dict "podSelector" (dict "matchLabels" (include "mandala.selector" (list $ "prometheus") | fromYaml)) -}}
{{- $_ := set $.Values.networkPolicy "metricsFrom" (append . $own) -}}
{{- end -}}
{{- end }}

{{/* Those whose pods it scrapes, as JSON. */}}
{{- define "mandala.prometheus.namespaces" -}}
{{- list .Release.Namespace .Values.ingress.namespace | uniq | toJson -}}
{{- end }}

{{- define "mandala.prometheus.config" -}}
{{- .Files.Get "files/prometheus.yaml"
  | replace "SCRAPE_INTERVAL" .Values.prometheus.scrapeInterval
  | replace "SKIP_VERIFY" (not .Values.prometheus.verifyKubelets | toString)
  | replace "NAMESPACES" (include "mandala.prometheus.namespaces" .)
  | replace "REQUEST_COUNTER" (regexFind "^[a-zA-Z0-9_]+" .Values.billing.prometheus.requests) -}}
{{- end }}
