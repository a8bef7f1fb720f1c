{{/*
MongoDB's image. An older release cannot open what a newer one wrote, and the tag 8 has moved past 8.0.
So only an installation that is seen to begin without projects gets the tested series, and it keeps that.
*/}}
{{- define "mandala.mongoImage" -}}
{{- if .Values.images.mongo }}{{ .Values.images.mongo }}{{ else }}
{{- $before := lookup "v1" "ConfigMap" .Release.Namespace "mandala-operator" | dig "data" "config.yaml" "{}" | fromYaml | dig "images" "mongo" "" }}
{{- $new := and .Release.IsInstall (lookup "v1" "Namespace" "" "kube-system") }}
{{- if and $new (.Capabilities.APIVersions.Has "mandala.network/v1alpha1/Project") }}
{{- $new = not (lookup "mandala.network/v1alpha1" "Project" "" "").items }}
{{- end -}}
docker.io/library/mongo:{{ if or $new (contains "/mongo:8.0." $before) }}8.0.30{{ else }}8{{ end }}
{{- end }}
{{- end }}
