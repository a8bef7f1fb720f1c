{{/* The services of one network, as YAML: its own URLs, then the preset's. Takes (list payments "main"). */}}
{{- define "mandala.payments.services" -}}
{{- $payments := first . }}
{{- $network := last . }}
{{- $own := get $payments $network }}
{{- $preset := dict }}
{{- /* Testnet coins are free, so testnet is on only if somebody may pay with them. */}}
{{- if and (eq ($payments.preset | default "") "public") (or (eq $network "main") $payments.testPayers) }}
{{- $arcade := printf "https://arcade-v2-%sus-1.bsvblockchain.tech" (ternary "" "testnet-" (eq $network "main")) }}
{{- $preset = dict "arcUrl" $arcade "headersUrl" $arcade "indexUrl" (printf "https://api.whatsonchain.com/v1/bsv/%s" $network) }}
{{- end }}
{{- range list "arcUrl" "headersUrl" "indexUrl" }}
{{ . }}: {{ get $own . | default (get $preset .) | quote }}
{{- end }}
{{- end }}
