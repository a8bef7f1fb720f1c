{{/* The Secret that the bridge and the activator's access proxy share. Both mount it by this name. */}}
{{- define "mandala.access.secret" -}}
{{- (.Values.bridge.access).existingSecret | default "mandala-access" -}}
{{- end }}
