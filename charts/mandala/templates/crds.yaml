{{- /* Templates, not the chart's crds/ folder: Helm would install that once and never upgrade it. */}}
{{- if .Values.crds.install }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- $annotations := merge (dict "helm.sh/resource-policy" "keep") ($crd.metadata.annotations | default dict) }}
{{- $labels := merge (include "mandala.labels" $ | fromYaml) ($crd.metadata.labels | default dict) }}
{{- $_ := set $crd "metadata" (merge (dict "annotations" $annotations "labels" $labels) $crd.metadata) }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
