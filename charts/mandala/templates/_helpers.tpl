{{/* Names are fixed: an operator owns the cluster's Agents, so there is one release per cluster. */}}

{{- define "mandala.labels" -}}
app.kubernetes.io/name: mandala
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s_level.%s" .Chart.Name .Chart.Version (include "mandala.level" .) | replace "+" "_" }}
{{- end }}

{{- define "mandala.level" -}}
{{ index .Chart.Annotations "mandala.network/compatibility-level" }}
{{- end }}

{{/* What selects the pods of one part: (list . "operator"). */}}
{{- define "mandala.selector" -}}
app.kubernetes.io/name: mandala
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{- define "mandala.domain" -}}
{{- required "domain: set the base domain of agents, for example --set domain=agents.example.com" .Values.domain -}}
{{- end }}

{{- define "mandala.registry.host" -}}
{{- .Values.registry.host | default (printf "registry.%s" (include "mandala.domain" .)) -}}
{{- end }}

{{- define "mandala.registry.realm" -}}
{{- .Values.registry.realm | default (printf "%s://%s/token" (ternary "http" "https" .Values.registry.insecure) (include "mandala.registry.host" .)) -}}
{{- end }}

{{- define "mandala.registry.tokenSecret" -}}
{{- .Values.registry.token.existingSecret | default "mandala-registry-token" -}}
{{- end }}

{{/* The name of the ConfigMap with the trust bundle, or nothing. */}}
{{- define "mandala.trust.configMap" -}}
{{- if and .Values.trust.bundle .Values.trust.existingConfigMap -}}
{{- fail "trust: set bundle or existingConfigMap, not both" -}}
{{- end -}}
{{- if .Values.trust.bundle -}}mandala-trust{{- else -}}{{ .Values.trust.existingConfigMap }}{{- end -}}
{{- end }}

{{/* The CA certificates of the ACME server: a file in the operator's pod, or nothing for the usual ones. */}}
{{- define "mandala.acme.caFile" -}}
{{- if and .Values.tls.acme.caBundle .Values.tls.acme.caFile -}}
{{- fail "tls.acme: set caBundle or caFile, not both" -}}
{{- end -}}
{{- if .Values.tls.acme.caBundle -}}/etc/mandala-acme/ca.crt{{- else -}}{{ .Values.tls.acme.caFile }}{{- end -}}
{{- end }}

{{/* The reference of one of our own images: (list . "operator"). */}}
{{- define "mandala.image" -}}
{{- $root := index . 0 -}}
{{- get $root.Values.images (index . 1) | default (printf "%s/%s:%s" ($root.Values.images.prefix | default "ghcr.io/mandala-network" | trimSuffix "/") (index . 1) ($root.Values.images.tag | default $root.Chart.AppVersion)) -}}
{{- end }}

{{/* A third-party image, from the mirror if there is one: (list . .Values.images.mysql). */}}
{{- define "mandala.mirrored" -}}
{{- $mirror := (index . 0).Values.images.mirror -}}
{{- if and $mirror (regexMatch "^(docker|quay)[.]io/" (index . 1)) }}{{ trimSuffix "/" $mirror }}/{{ end }}{{ index . 1 }}
{{- end }}

{{/* The same for a map of images. */}}
{{- define "mandala.allMirrored" -}}
{{- $images := dict -}}
{{- range $name, $image := index . 1 -}}
{{- $_ := set $images $name (include "mandala.mirrored" (list (index $ 0) $image)) -}}
{{- end -}}
{{- toYaml $images -}}
{{- end }}

{{- define "mandala.pullSecrets" -}}
{{- with .Values.images.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- end }}

{{/* What Pod Security "restricted" asks of a pod and of a container. */}}
{{- define "mandala.podSecurityContext" -}}
runAsNonRoot: true
runAsUser: 65532
runAsGroup: 65532
fsGroup: 65532
fsGroupChangePolicy: OnRootMismatch
seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "mandala.containerSecurityContext" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end }}

{{/* A PriorityClass cannot change its policy, so each policy has a name of its own. */}}
{{- define "mandala.priorityClass" -}}
{{- .Values.priorityClassName | default (ternary "mandala-system-nonpreempting" "mandala-system" (eq (toString .Values.preemptionPolicy) "Never")) -}}
{{- end }}

{{/*
The probes of one of our processes: (dict "port" "health"), with "started" where another path than /healthz tells that it has started.
A busy machine is slow to answer and to start, and a restart only adds to its load.
*/}}
{{- define "mandala.probes" -}}
startupProbe:
  httpGet: {path: {{ .started | default "/healthz" }}, port: {{ .port }}}
  periodSeconds: 1
  timeoutSeconds: 10
  failureThreshold: 300
readinessProbe:
  httpGet: {path: /readyz, port: {{ .port }}}
  periodSeconds: 2
  timeoutSeconds: 10
  failureThreshold: 6
livenessProbe:
  httpGet: {path: /healthz, port: {{ .port }}}
  periodSeconds: 10
  timeoutSeconds: 10
  failureThreshold: 18
{{- end }}

{{/* "true" where lookup sees no cluster, as under helm template and Argo CD; else nothing. */}}
{{- define "mandala.offline" -}}
{{- if not (lookup "v1" "Namespace" "" "kube-system") -}}true{{- end -}}
{{- end }}

{{/* Annotations of a generated key, given the value that replaces it. The policy in key-protection.yaml reads them. */}}
{{- define "mandala.generatedKey" -}}
mandala.network/override-value: {{ . }}
mandala.network/rotatable: "true"
{{- if include "mandala.offline" . }}
mandala.network/offline-rendering: {{ randAlphaNum 16 | quote }}
argocd.argoproj.io/sync-options: Prune=false
{{- end }}
{{- end }}

{{/* The class of a component's Ingress, or nothing: (list . "bridge"). */}}
{{- define "mandala.ingress.className" -}}
{{- $values := (index . 0).Values -}}
{{- with (get $values (index . 1)).ingress.className -}}
{{- . -}}
{{- else -}}
{{- if $values.ingress.inherit }}{{ $values.ingress.className }}{{ end -}}
{{- end -}}
{{- end }}

{{/* Its annotations, or nothing. cert-manager's are not inherited where they would overwrite a supplied certificate. */}}
{{- define "mandala.ingress.annotations" -}}
{{- $values := (index . 0).Values -}}
{{- $own := (get $values (index . 1)).ingress -}}
{{- $all := deepCopy ($own.annotations | default dict) -}}
{{- $certified := or $own.tlsSecretName (hasKey $all "cert-manager.io/issuer") (hasKey $all "cert-manager.io/cluster-issuer") -}}
{{- range $key, $value := $values.ingress.annotations -}}
{{- $issues := or (hasPrefix "cert-manager.io/" $key) (eq $key "kubernetes.io/tls-acme") -}}
{{- if and $values.ingress.inherit (not (hasKey $all $key)) (not (and $certified $issues)) -}}
{{- $_ := set $all $key $value -}}
{{- end -}}
{{- end -}}
{{- with $all }}{{ toYaml . }}{{ end -}}
{{- end }}
