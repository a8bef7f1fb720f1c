{{- /*
Completes .Values for all other templates. Helm renders the deepest path first, so no template may be in a deeper folder.

What was discovered is recorded, so that an upgrade finds the same. An installation without that record stays as its values say.
*/}}
{{- $record := lookup "v1" "ConfigMap" .Release.Namespace "mandala-discovered" }}
{{- $discovers := and .Values.discovery (not (include "mandala.offline" .)) (or .Release.IsInstall (not (empty $record))) }}
{{- if eq (toString .Values.ingress.inherit) "auto" }}
{{- $_ := set .Values.ingress "inherit" (and $discovers (empty .Values.ingress.annotations)) }}
{{- end }}
{{- if $discovers }}
{{- $state := dict "root" . "before" ($record.data | default dict) "found" dict }}
{{- include "mandala.discover.controller" $state }}
{{- include "mandala.discover.issuer" $state }}
{{- include "mandala.discover.network" $state }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: mandala-discovered
  labels: {{- include "mandala.labels" . | nindent 4 }}
data: {{- toYaml $state.found | nindent 2 }}
{{- end }}
{{- $_ := set .Values.ingress "namespace" (.Values.ingress.namespace | default "kube-system") }}
{{- if (.Values.prometheus).enabled }}
{{- include "mandala.prometheus.connect" . }}
{{- end }}
