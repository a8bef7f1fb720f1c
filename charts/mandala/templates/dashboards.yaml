{{- if (.Values.metrics.dashboards).enabled }}
{{- $source := dict "type" "prometheus" "uid" "${datasource}" }}
{{- range $uid, $dashboard := .Files.Get "files/dashboards.yaml" | fromYaml }}
{{- $panels := list }}
{{- $x := 0 }}
{{- $y := 0 }}
{{- range $index, $panel := $dashboard.panels }}
{{- $isGraph := hasKey $panel "legend" }}
{{- /* Rows of Grafana's 24 columns: six numbers, or three graphs. */}}
{{- $size := ternary 8 4 $isGraph }}
{{- $target := dict "refId" "A" "datasource" $source "expr" $panel.expr "range" $isGraph "instant" (not $isGraph) }}
{{- with $panel.legend }}{{ $_ := set $target "legendFormat" . }}{{ end }}
{{- $steps := list (dict "color" "text" "value" nil) }}
{{- if hasKey $panel "redAbove" }}
{{- /* A step begins at its value. */}}
{{- $steps = list (dict "color" "green" "value" nil) (dict "color" "red" "value" (add1 $panel.redAbove)) }}
{{- else if hasKey $panel "redBelow" }}
{{- $steps = list (dict "color" "red" "value" nil) (dict "color" "green" "value" $panel.redBelow) }}
{{- end }}
{{- $defaults := dict "unit" ($panel.unit | default "short") "thresholds" (dict "mode" "absolute" "steps" $steps) }}
{{- $panels = append $panels (dict
  "id" (add1 $index)
  "type" (ternary "timeseries" "stat" $isGraph)
  "title" $panel.title
  "description" $panel.description
  "datasource" $source
  "gridPos" (dict "x" $x "y" $y "w" $size "h" $size)
  "fieldConfig" (dict "defaults" $defaults "overrides" list)
  "targets" (list $target)) }}
{{- $x = mod (add $x $size) 24 }}
{{- if eq $x 0 }}{{ $y = add $y $size }}{{ end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $uid }}-dashboard
  labels: {{- merge (include "mandala.labels" $ | fromYaml) ($.Values.metrics.dashboards.labels | default dict) (dict "grafana_dashboard" "1") | toYaml | nindent 4 }}
data:
  {{ $uid }}.json: |
    {{- dict
      "uid" $uid
      "title" $dashboard.title
      "tags" (list "mandala")
      "schemaVersion" 39
      "refresh" "1m"
      "time" (dict "from" "now-6h" "to" "now")
      "templating" (dict "list" (list (dict "name" "datasource" "label" "Prometheus" "type" "datasource" "query" "prometheus")))
      "panels" $panels | toPrettyJson | nindent 4 }}
{{- end }}
{{- end }}
