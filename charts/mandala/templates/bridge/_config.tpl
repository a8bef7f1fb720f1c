{{/* Whether the bridge runs: "true" or nothing. It keeps what it must not forget in the ledger's database. */}}
{{- define "mandala.bridge.enabled" -}}
{{- if and .Values.bridge.enabled .Values.ledger.enabled -}}true{{- end -}}
{{- end }}

{{- define "mandala.bridge.host" -}}
{{- .Values.bridge.ingress.host | default (printf "bridge.%s" (include "mandala.domain" .)) -}}
{{- end }}

{{/* How callers reach it. */}}
{{- define "mandala.bridge.url" -}}
{{- .Values.bridge.url | default (printf "%s://%s" (ternary "https" "http" .Values.bridge.ingress.tls) (include "mandala.bridge.host" .)) -}}
{{- end }}

{{- define "mandala.bridge.sessionSecret" -}}
{{- .Values.bridge.session.existingSecret | default "mandala-bridge-session" -}}
{{- end }}

{{/* The bridge's configuration file; its keys are those that its BridgeConfig reads. */}}
{{- define "mandala.bridge.config" -}}
url: {{ include "mandala.bridge.url" . | quote }}
providerKeys: {{ toJson (.Values.bridge.providerKeys | default list) }}
refusedKeys: {{ toJson (.Values.bridge.refusedKeys | default list) }}
{{- $postpaid := and .Values.network.enabled (dig "policy" "postpaidProject" "" .Values.network) }}
ownProjects: {{ append (.Values.inference.sharedProjects | default list) $postpaid | compact | toJson }}
calls:
  shareBasisPoints: {{ int (dig "shareBasisPoints" 1000 (.Values.bridge.calls | default dict)) }}
domain: {{ include "mandala.domain" . | quote }}
domains:
  dns:
    {{- with .Values.domains.dns.servers }}
    servers: {{- toYaml . | nindent 6 }}
    {{- end }}
    timeout: {{ .Values.domains.dns.timeout | quote }}
public:
  version: {{ .Chart.AppVersion | quote }}
  topUpUrl: {{ .Values.funding.topUpUrl | quote }}
  {{- if and .Values.gateway.enabled (or .Values.gateway.ingress.enabled .Values.gateway.node.endpoint) }}
  {{- $gateway := include "mandala.gateway.url" . | trimSuffix "/" }}
  {{- if and (int .Values.url.port) (not .Values.gateway.node.endpoint) (hasPrefix (print .Values.url.scheme ":") $gateway) }}
  {{- $gateway = printf "%s:%d" $gateway (int .Values.url.port) }}
  {{- end }}
  inferenceUrl: {{ print $gateway "/v1" | quote }}
  {{- end }}
  gpusByDefault: {{ not (empty .Values.gpu.defaultQuota) }}
  confidential: {{ not (empty .Values.tee.runtimeClassName) }}
  {{- with .Values.bridge.public }}
  cliFolder: {{ dig "downloads" true . | ternary "/opt/mandala/cli" "/dev/null" }}
  contact: {{ .contact | default "" | quote }}
  termsUrl: {{ .termsUrl | default "" | quote }}
  privacyUrl: {{ .privacyUrl | default "" | quote }}
  abuseContact: {{ .abuseContact | default "" | quote }}
  name: {{ .name | default "" | quote }}
  maxCpuMilli: {{ int .maxCpuMilli }}
  maxMemoryGi: {{ int .maxMemoryGi }}
  gpuType: {{ .gpuType | quote }}
  gpuTotal: {{ int .gpuTotal }}
  {{- end }}
console:
  {{- with include "mandala.console.url" . }}
  url: {{ quote . }}
  {{- end }}
  folder: /opt/mandala/console
  {{- with (.Values.console).overrideFolder }}
  overrideFolder: {{ quote . }}
  {{- end }}
access:
  tokenFile: /etc/mandala-access/token
inference:
  sharedProjects: {{ toJson (.Values.inference.sharedProjects | default list) }}
  {{- if .Values.gateway.enabled }}
  gatewayUrl: http://mandala-gateway.{{ .Release.Namespace }}.svc:{{ .Values.gateway.service.port }}/v1
  {{- end }}
{{- if include "mandala.market.enabled" . }}
marketUrl: http://mandala-market-internal.{{ .Release.Namespace }}.svc:8081
{{- end }}
nodeKeyFile: /etc/mandala-node-key/key
ledger:
  folder: /etc/mandala-ledger
  connections: {{ int .Values.bridge.connections }}
session:
  keysFile: /etc/mandala-bridge-session/keys
  length: {{ .Values.bridge.session.length | quote }}
http:
  {{- with .Values.bridge.http }}
  mostBodyBytes: {{ int64 .mostBodyBytes }}
  mostHeaderBytes: {{ int64 .mostHeaderBytes }}
  mostConnections: {{ int .mostConnections }}
  readTimeout: {{ .readTimeout | quote }}
  headerTime: {{ .headerTime | quote }}
  {{- with .trustedProxies }}
  trustedProxies: {{- toYaml . | nindent 4 }}
  {{- end }}
  bodyTime: {{ .bodyTime | quote }}
  drain: {{ .drain | quote }}
  grace: {{ .grace | quote }}
  {{- end }}
upload:
  folder: /tmp/uploads
  {{- with .Values.bridge.upload }}
  urlLife: {{ .urlLife | quote }}
  mostMebibytes: {{ int .mostMebibytes }}
  atOnce: {{ int .atOnce }}
  time: {{ .time | quote }}
  mostUnpackedMebibytes: {{ int .mostUnpackedMebibytes }}
  mostFiles: {{ int .mostFiles }}
  {{- end }}
exec:
  {{- with .Values.bridge.exec }}
  time: {{ .time | quote }}
  atOnce: {{ int .atOnce }}
  atOnceInProject: {{ int .atOnceInProject }}
  mostMebibytes: {{ int .mostMebibytes }}
  {{- end }}
exports:
  time: {{ (.Values.bridge.exports).time | default "1h" | quote }}
  allowAddresses: {{ (.Values.bridge.exports).allowAddresses | default list | toJson }}
  denyAddresses: {{ .Values.network.deniedCidrs | default list | toJson }}
limit:
  {{- range $whose, $rate := .Values.bridge.limit }}
  {{ $whose }}:
    perSecond: {{ int $rate.perSecond }}
    burst: {{ int $rate.burst }}
  {{- end }}
audit:
  keep: {{ .Values.bridge.audit.keep | quote }}
project:
  mostFree: {{ int .Values.bridge.project.mostFree }}
  freeBalance: {{ int64 .Values.funding.welcomeSatoshis }}
  welcome: {{ .Values.bridge.project.welcome | default "invited" }}
  mostUnpaid: {{ dig "mostUnpaid" 1000 .Values.bridge.project | int }}
  unpaidLifetime: {{ .Values.bridge.project.unpaidLifetime | default "7d" | quote }}
  readyTimeout: {{ .Values.bridge.project.readyTimeout | default "20s" | quote }}
  readableAddresses: {{ dig "readableAddresses" true .Values.bridge.project }}
  template:
    {{- with include "mandala.projectTemplate" . | fromJson }}
    quota: {{- toYaml .quota | nindent 6 }}
    runtimeClassName: {{ .runtimeClassName | quote }}
    nodeSelector: {{ toJson .nodeSelector }}
    reclaimAfter: {{ .reclaimAfter | quote }}
    depositSatoshis: {{ int64 .depositSatoshis }}
    {{- end }}
templateRepository: {{ .Values.bridge.templateRepository | default "" | quote }}
signUp: {{ .Values.bridge.signUp | default "open" }}
payments:
  {{- with .Values.bridge.payments }}
  verifier: {{ .verifier }}
  {{- if .playMoney }}
  {{- $hosts := list (urlParse (include "mandala.bridge.url" $)).host (include "mandala.bridge.host" $) (include "mandala.console.host" $) | compact | join " " }}
  {{- if or (ne (include "mandala.domain" $) "localhost") (not (regexMatch "^(([a-z0-9-]+[.])*localhost(:[0-9]+)?( |$))+$" $hosts)) .preset .main.arcUrl .test.arcUrl }}
  {{- fail "bridge.payments.playMoney is only for the local cluster of 'mandala up', which is at localhost and has no payment services. Remove it, and give credit with 'mandala voucher create'." }}
  {{- end }}
  {{- end }}
  playMoney: {{ .playMoney | default false }}
  prefixLife: {{ .prefixLife | quote }}
  most: {{ int64 .most }}
  waitTime: {{ .waitTime | quote }}
  {{- if .testPayers }}
  testPayers: {{ toJson .testPayers }}
  {{- else if and .test.arcUrl (eq .verifier "arc") }}
  {{- fail "bridge.payments.test is set, and testnet coins are free. List the identity keys that may pay with them in bridge.payments.testPayers, or [\"*\"] to host anybody for nothing." }}
  {{- end }}
  {{- if ($.Values.backup).s3Secret }}
  bucketFolder: /etc/mandala-bucket
  {{- end }}
  {{- $tokens := .tokensSecret }}
  {{- $payments := . }}
  {{- with .deposits }}
  deposits:
    interval: {{ .interval | default "1m" | quote }}
    requestsPerSecond: {{ .requestsPerSecond | default 3 | int }}
    largeSatoshis: {{ .largeSatoshis | default 100000000 | int64 }}
  {{- end }}
  {{- range $network := list "main" "test" }}
  {{ $network }}:
    {{- include "mandala.payments.services" (list $payments $network) | trim | nindent 4 }}
    {{- if $tokens }}
    arcTokenFile: /etc/mandala-bridge-payments/{{ $network }}-arc
    headersTokenFile: /etc/mandala-bridge-payments/{{ $network }}-headers
    indexTokenFile: /etc/mandala-bridge-payments/{{ $network }}-index
    {{- end }}
  {{- end }}
  {{- end }}
{{- with .Values.bridge.lightning }}
{{- if and .url (not (and .secretName .bsvPerBtc)) }}
{{- fail "bridge.lightning.url needs bridge.lightning.secretName, a Secret with LND's invoice.macaroon and tls.cert, and bridge.lightning.bsvPerBtc, because balances are in BSV and Lightning pays in Bitcoin." }}
{{- end }}
lightning:
  url: {{ .url | default "" | quote }}
  folder: /etc/mandala-lnd
  bsvPerBtc: {{ int .bsvPerBtc }}
  invoiceLife: {{ .invoiceLife | default "15m" | quote }}
{{- end }}
wallet:
  {{- with .Values.bridge.wallet }}
  main:
    sweepTo: {{ .main.sweepTo | quote }}
  test:
    sweepTo: {{ .test.sweepTo | quote }}
  sweepAbove: {{ int64 .sweepAbove }}
  keep: {{ int64 .keep }}
  feePerKilobyte: {{ int64 .feePerKilobyte }}
  funding: {{ int64 .funding }}
  every: {{ .every | quote }}
  {{- end }}
{{- end }}
