{{- $runs := dict
  "operator" true
  "activator" .Values.activator.enabled
  "backup" (.Values.backup).schedule
  "billing" (include "mandala.billing.enabled" .)
  "bridge" (include "mandala.bridge.enabled" .)
  "gateway" (include "mandala.gateway.enabled" .)
  "market" (include "mandala.market.enabled" .)
  "ledger" .Values.ledger.enabled
  "registry" .Values.registry.enabled }}
{{- if (.Values.metrics.podMonitor).enabled }}
{{- $ports := dict "activator" "health" "billing" "http" "bridge" "health" "gateway" "health" "market" "health" "registry" "debug" }}
{{- if not .Values.metrics.serviceMonitor.enabled }}
{{- $_ := set $ports "operator" "http" }}
{{- end }}
{{- range $component, $port := $ports }}
{{- if get $runs $component }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: mandala-{{ $component }}
  labels: {{- merge (include "mandala.labels" $ | fromYaml) ($.Values.metrics.podMonitor.labels | default dict) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "mandala.selector" (list $ $component) | nindent 6 }}
  podMetricsEndpoints:
    - {port: {{ $port }}, path: /metrics, interval: {{ $.Values.metrics.podMonitor.interval | default "30s" }}}
{{- end }}
{{- end }}
{{- end }}
{{- if (.Values.metrics.prometheusRule).enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: mandala
  labels: {{- merge (include "mandala.labels" . | fromYaml) (.Values.metrics.prometheusRule.labels | default dict) | toYaml | nindent 4 }}
spec:
  groups:
    {{- $hours := (include "mandala.backup.values" . | fromYaml).alertAfterHours | int }}
    {{- $alerts := .Files.Get "files/alerts.yaml" | replace "mandala-system" .Release.Namespace | replace "> 30 * 3600" (printf "> %d * 3600" $hours) }}
    {{- $alerts = replace "> 3600 * 3" (printf "> 3600 * %d" (int (include "mandala.backup.values" . | fromYaml).ledger.alertAfterHours)) $alerts }}
    {{- range $component, $rules := fromYaml $alerts }}
    {{- if get $runs $component }}
    - name: mandala-{{ $component }}
      rules: {{- toYaml $rules | nindent 8 }}
    {{- end }}
    {{- end }}
{{- end }}
