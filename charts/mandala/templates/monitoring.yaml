{{- $runs := include "mandala.monitored" . | fromYaml }}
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
spec: {{- include "mandala.alertRules" . | nindent 2 }}
{{- end }}
