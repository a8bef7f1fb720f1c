{{/* Whether the market runs: "true" or nothing. */}}
{{- define "mandala.market.enabled" -}}
{{- if .Values.network.enabled -}}
{{- if not .Values.ledger.enabled }}{{ fail "network.enabled: needs ledger.enabled, because jobs are paid from a project's balance" }}{{ end -}}
true
{{- end -}}
{{- end }}

{{- define "mandala.market.key" -}}
{{- .Values.network.key.existingSecret | default "mandala-network-key" -}}
{{- end }}

{{/* The Projects in which it creates jobs, as a JSON list. */}}
{{- define "mandala.market.projects" -}}
{{- if include "mandala.market.enabled" . -}}
{{- append (values .Values.network.policy.payers) .Values.network.policy.postpaidProject | compact | uniq | sortAlpha | toJson -}}
{{- else -}}
[]
{{- end -}}
{{- end }}

{{/* The market's configuration file; its keys are those that its MarketConfig reads. */}}
{{- define "mandala.market.config" -}}
{{- with .Values.network -}}
name: {{ .name | default (include "mandala.domain" $ | trunc 63) | quote }}
region: {{ .region | quote }}
version: {{ $.Chart.AppVersion | quote }}
{{- if include "mandala.bridge.enabled" $ }}
bridge:
  url: {{ include "mandala.bridge.url" $ | quote }}
  serviceUrl: http://mandala-bridge.{{ $.Release.Namespace }}.svc:{{ int $.Values.bridge.service.port }}
pricesFile: /etc/mandala-prices/prices.json
gpus: {{ ternary "[nvidia.com/gpu]" "[]" (gt (int $.Values.bridge.public.gpuTotal) 0) }}
announceCapacity: {{ .announceCapacity }}
{{- end }}
keyFile: /etc/mandala-network-key/key
bootstrapPeers: {{ toJson .bootstrapPeers }}
announceAddresses: {{ toJson .announceAddresses }}
maxPeers: {{ int .maxPeers }}
listProviders: {{ dig "listProviders" true . }}
sharedProjects: {{ toJson $.Values.inference.sharedProjects }}
policy:
  {{- with .policy }}
  minPriceSatoshis: {{ int64 .minPriceSatoshis }}
  models: {{ toJson .models }}
  payers: {{ toJson .payers }}
  postpaidProject: {{ .postpaidProject | quote }}
  maxJobs: {{ int .maxJobs }}
  maxJobsPerPayer: {{ int .maxJobsPerPayer }}
  maxStoredJobs: {{ int .maxStoredJobs }}
  maxPromptBytes: {{ int .maxPromptBytes }}
  {{- end }}
{{- end }}
{{- end }}
