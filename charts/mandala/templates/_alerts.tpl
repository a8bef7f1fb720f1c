{{/* Which components run, by the names of the groups in files/alerts.yaml. */}}
{{- define "mandala.monitored" -}}
{{- $runs := dict
  "operator" true
  "nodes" true
  "activator" .Values.activator.enabled
  "backup" (.Values.backup).schedule
  "billing" (include "mandala.billing.enabled" .)
  "bridge" (include "mandala.bridge.enabled" .)
  "gateway" (include "mandala.gateway.enabled" .)
  "market" (include "mandala.market.enabled" .)
  "ledger" .Values.ledger.enabled
  "registry" .Values.registry.enabled }}
{{- toYaml $runs }}
{{- end }}

{{/* Their rules, as a Prometheus rule file. */}}
{{- define "mandala.alertRules" -}}
{{- $runs := include "mandala.monitored" . | fromYaml }}
{{- $backup := include "mandala.backup.values" . | fromYaml }}
{{- $alerts := .Files.Get "files/alerts.yaml" | replace "mandala-system" .Release.Namespace | replace "job=\"cadvisor\"" .Values.billing.prometheus.cadvisor }}
{{- $alerts = replace "> 30 * 3600" (printf "> %d * 3600" (int $backup.alertAfterHours)) $alerts }}
{{- $alerts = replace "> 3600 * 3" (printf "> 3600 * %d" (int $backup.ledger.alertAfterHours)) $alerts -}}
groups:
  {{- range $component, $rules := fromYaml $alerts }}
  {{- if get $runs $component }}
  - name: mandala-{{ $component }}
    rules: {{- toYaml $rules | nindent 6 }}
  {{- end }}
  {{- end }}
{{- end }}
