{{/* bridge.project.template as JSON, complete also for the values of an earlier version. The bridge and its policy both read this. */}}
{{- define "mandala.projectTemplate" -}}
{{- $given := .Values.bridge.project.template | default dict -}}
{{- toJson (dict
  "quota" (dict
    "cpu" (dig "quota" "cpu" "4" $given | toString)
    "memory" (dig "quota" "memory" "8Gi" $given | toString)
    "storage" (dig "quota" "storage" "20Gi" $given | toString)
    "pods" (dig "quota" "pods" 20 $given | int))
  "runtimeClassName" (dig "runtimeClassName" "" $given)
  "nodeSelector" (dig "nodeSelector" dict $given)
  "reclaimAfter" (dig "reclaimAfter" "" $given)
  "depositSatoshis" (dig "depositSatoshis" 100000 $given | int64)) -}}
{{- end }}

{{/* network.mail, or what the installation has. Without a cluster to ask, it may be one that sends mail. */}}
{{- define "mandala.mail" -}}
{{- $installed := lookup "v1" "ConfigMap" .Release.Namespace "mandala-operator" -}}
{{- if .Values.network.mail -}}
{{- .Values.network.mail -}}
{{- else if $installed -}}
{{- index $installed.data "config.yaml" | fromYaml | dig "network" "mail" "open" -}}
{{- else -}}
{{- ternary "open" "closed" (eq (include "mandala.offline" .) "true") -}}
{{- end -}}
{{- end }}
