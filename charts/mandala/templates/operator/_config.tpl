{{/* The operator's configuration file; its keys are those that OperatorConfig reads. */}}
{{- define "mandala.config" -}}
domain: {{ include "mandala.domain" . }}
url:
  scheme: {{ .Values.url.scheme }}
  port: {{ int .Values.url.port }}
ingress:
  namespace: {{ .Values.ingress.namespace }}
  {{- if kindIs "slice" .Values.ingress.ports }}
  ports: {{ toJson .Values.ingress.ports }}
  {{- end }}
  {{- with .Values.ingress.trustedProxies }}
  trustedProxies: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.ingress.className }}
  className: {{ . }}
  {{- end }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- if include "mandala.routes.gateway" . }}
  {{- if .Values.tls.acme.enabled }}
  {{- fail "tls.acme.enabled: an HTTPRoute cannot carry a certificate. Set it to false, and give the Gateway an HTTPS listener for each custom domain" }}
  {{- end }}
  gateway:
    name: {{ include "mandala.routes.gateway" . | quote }}
    namespace: {{ include "mandala.routes.namespace" . | quote }}
    listeners: {{ .Values.ingress.gateway.listeners | default list | toJson }}
  {{- end }}
domains:
  requireProof: {{ .Values.domains.requireProof }}
  recheck: {{ .Values.domains.recheck | quote }}
  grace: {{ .Values.domains.grace | quote }}
  dns:
    {{- with .Values.domains.dns.servers }}
    servers: {{- toYaml . | nindent 6 }}
    {{- end }}
    timeout: {{ .Values.domains.dns.timeout | quote }}
tls:
  acme:
    enabled: {{ .Values.tls.acme.enabled }}
    server: {{ .Values.tls.acme.server | quote }}
    {{- with .Values.tls.acme.email }}
    email: {{ . | quote }}
    {{- end }}
    {{- with include "mandala.acme.caFile" . }}
    caFile: {{ . }}
    {{- end }}
    namespace: {{ .Release.Namespace }}
    service: mandala-acme
    {{- with .Values.tls.acme.selfCheckUrl }}
    selfCheckUrl: {{ . | quote }}
    {{- end }}
  {{- with .Values.tls.wildcard.secretName }}
  wildcard:
    secretName: {{ . }}
    namespace: {{ $.Release.Namespace }}
  {{- end }}
registry:
  host: {{ include "mandala.registry.host" . | quote }}
  insecure: {{ .Values.registry.insecure }}
  realm: {{ include "mandala.registry.realm" . | quote }}
  service: {{ .Values.registry.service | quote }}
  issuer: {{ .Values.registry.issuer | quote }}
  keyFile: /etc/mandala-registry/tls.key
  certificateFile: /etc/mandala-registry/tls.crt
  grantLifetime: {{ .Values.registry.grantLifetime | quote }}
  keepUnneeded: {{ .Values.registry.keepUnneeded | quote }}
  sweepInterval: {{ .Values.registry.sweepInterval | quote }}
  {{- /* Where builds may connect to, for the NetworkPolicies of projects. */}}
  namespace: {{ .Release.Namespace }}
  podLabels: {{- include "mandala.selector" (list . "registry") | nindent 4 }}
  tokenPodLabels: {{- include "mandala.selector" (list . "operator") | nindent 4 }}
images:
  builder: {{ include "mandala.image" (list . "builder") | quote }}
  activator: {{ include "mandala.image" (list . "activator") | quote }}
  runner: {{ include "mandala.image" (list . "runner") | quote }}
  mirror: {{ .Values.images.mirror | default "" | quote }}
  runnerGpu: {{ .Values.images.runnerGpu | quote }}
  runnerCuda: {{ .Values.images.runnerCuda | default "" | quote }}
  vllm: {{ include "mandala.mirrored" (list . (.Values.images.vllm | default "")) | quote }}
  node: {{ include "mandala.mirrored" (list . .Values.images.node) | quote }}
  python: {{ include "mandala.mirrored" (list . .Values.images.python) | quote }}
  languages: {{- include "mandala.allMirrored" (list . .Values.images.languages) | nindent 4 }}
  tools: {{- include "mandala.allMirrored" (list . .Values.images.tools) | nindent 4 }}
  mysql: {{ include "mandala.mirrored" (list . .Values.images.mysql) | quote }}
  mongo: {{ include "mandala.mirrored" (list . (include "mandala.mongoImage" .)) | quote }}
  redis: {{ include "mandala.mirrored" (list . .Values.images.redis) | quote }}
  {{- with .Values.images.postgres }}
  postgres: {{- include "mandala.allMirrored" (list $ .) | nindent 4 }}
  {{- end }}
  frontend: {{ include "mandala.mirrored" (list . .Values.images.frontend) | quote }}
  buildah: {{ include "mandala.mirrored" (list . .Values.images.buildah) | quote }}
build:
  timeout: {{ .Values.build.timeout | quote }}
  cpu: {{ .Values.build.cpu | quote }}
  memory: {{ .Values.build.memory | quote }}
  diskBytes: {{ int64 .Values.build.diskBytes }}
  maxSourceBytes: {{ int64 .Values.build.maxSourceBytes }}
  maxSourceFiles: {{ int64 .Values.build.maxSourceFiles }}
  cacheBytes: {{ int64 .Values.build.cacheBytes }}
  {{- with .Values.build.sharedCacheProject }}
  sharedCacheProject: {{ quote . }}
  {{- end }}
  {{- with .Values.build.dockerfile }}
  dockerfile:
    {{- if eq (toString .enabled) "auto" }}
    enabled: {{ semverCompare ">=1.33-0" $.Capabilities.KubeVersion.Version }}
    {{- else }}
    enabled: {{ .enabled }}
    {{- end }}
    atOnce: {{ int .atOnce }}
    atOncePerProject: {{ int .atOncePerProject }}
    diskBytes: {{ int64 .diskBytes }}
    processes: {{ int .processes }}
    appArmorProfile: {{ .appArmorProfile | default "" | quote }}
  {{- end }}
  {{- with .Values.build.allowedCidrs }}
  allowedCidrs: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.build.environment }}
  environment: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- if include "mandala.trust.configMap" . }}
trustBundleFile: /etc/mandala-trust/ca.crt
{{- end }}
network:
  {{- with .Values.network.loadBalancerCidrs }}
  loadBalancerCidrs: {{- toYaml . | nindent 4 }}
  {{- end }}
  deniedCidrs: {{- toYaml .Values.network.deniedCidrs | nindent 4 }}
  mail: {{ include "mandala.mail" . }}
  awaitPolicies: {{ ne (toString .Values.network.awaitPolicies) "false" }}
  dns:
    namespace: {{ .Values.network.dns.namespace }}
    podLabels: {{- toYaml .Values.network.dns.podLabels | nindent 6 }}
    {{- with .Values.network.dns.cidrs }}
    cidrs: {{- toYaml . | nindent 6 }}
    {{- end }}
activator:
  enabled: {{ .Values.activator.enabled }}
  namespace: {{ .Release.Namespace }}
  podLabels: {{- include "mandala.selector" (list . "activator") | nindent 4 }}
bridge:
  enabled: {{ include "mandala.bridge.enabled" . | default "false" }}
  namespace: {{ .Release.Namespace }}
  {{- if include "mandala.bridge.enabled" . }}
  url: {{ include "mandala.bridge.url" . | quote }}
  {{- end }}
logs:
  keep: {{ (.Values.logs).keep | default "7d" | quote }}
  kibibytesPerProject: {{ dig "kibibytesPerProject" 512 (.Values.logs | default dict) | int }}
market:
  projects: {{ include "mandala.market.projects" . }}
  namespace: {{ .Release.Namespace }}
data:
  keepRemoved: {{ (.Values.data).keepRemoved | default "7d" | quote }}
  {{- $backup := include "mandala.backup.values" . | fromYaml }}
  backupOverdueHours: {{ if and $backup.schedule $backup.volumes }}{{ int $backup.alertAfterHours }}{{ else }}0{{ end }}
gpu:
  runtimeClassName: {{ .Values.gpu.runtimeClassName | quote }}
tee:
  runtimeClassName: {{ .Values.tee.runtimeClassName | quote }}
{{- with .Values.spores }}
spores:
  maxBundleBytes: {{ int64 .maxBundleBytes }}
  trustedKeys: {{- toYaml .trustedKeys | nindent 4 }}
  revoked: {{- toYaml .revoked | nindent 4 }}
  profiles: {{- toYaml .profiles | nindent 4 }}
  requireSbom: {{ .requireSbom | default false }}
  {{- with .sigstoreTrustedRoot }}
  sigstoreTrustedRoot: {{ toJson . }}
  {{- end }}
  collector:
    endpoint: {{ dig "collector" "endpoint" "" . | quote }}
    namespace: {{ dig "collector" "namespace" "" . | quote }}
    podLabels: {{- toYaml (dig "collector" "podLabels" dict .) | nindent 6 }}
    port: {{ dig "collector" "port" 4318 . }}
{{- end }}
inference:
  {{- with .Values.inference.sharedProjects }}
  sharedProjects: {{- toYaml . | nindent 4 }}
  {{- end }}
  allowMock: {{ .Values.inference.allowMock }}
  {{- with .Values.gateway.sandbox }}
  sandbox: {{ toJson . }}
  {{- end }}
  runtimeClassName: {{ .Values.inference.runtimeClassName | quote }}
  maxModelBytes: {{ int64 .Values.inference.maxModelBytes }}
  gatewayNamespace: {{ .Release.Namespace }}
  gatewayPodLabels: {{- include "mandala.selector" (list . "gateway") | nindent 4 }}
  {{- if and .Values.gateway.enabled .Values.ledger.enabled }}
  agentsUrl: http://mandala-gateway.{{ .Release.Namespace }}.svc:{{ .Values.gateway.service.port }}/v1
  {{- end }}
jobs:
  receiptKeyFile: /etc/mandala-receipts/key
  preemption: {{ .Values.jobs.preemption }}
{{- if .Values.billing.prometheus.url }}
prometheus:
  {{- include "mandala.prometheus" . | nindent 2 }}
  timeout: {{ .Values.billing.prometheus.timeout | quote }}
  interval: {{ .Values.spores.measureInterval | quote }}
  cadvisor: {{ .Values.billing.prometheus.cadvisor | quote }}
  {{- with .Values.billing.prometheus.requests }}
  requests: {{ . | quote }}
  {{- end }}
  edge: {{ printf "namespace=\"%s\",pod=~\"mandala-activator-.*\"" .Release.Namespace | quote }}
{{- end }}
diskLimits: {{- include "mandala.diskLimits" . | nindent 2 }}
reconcile:
  threads: {{ int .Values.reconcile.threads }}
  rolloutTimeout: {{ .Values.reconcile.rolloutTimeout | quote }}
  driftCheck: {{ .Values.reconcile.driftCheck | quote }}
canary:
  enabled: {{ .Values.canary.enabled }}
  interval: {{ .Values.canary.interval | quote }}
  deadline: {{ .Values.canary.deadline | quote }}
prices:
  {{- /* Estimates are in satoshis for five minutes: a twelfth of an hour, and a thousand msat to the satoshi. */}}
  cpuPerCore5Min: {{ div (int64 .Values.prices.cpu) 12000 }}
  memoryPerGb5Min: {{ div (int64 .Values.prices.memory) 12000 }}
  diskPerGb5Min: {{ div (int64 .Values.prices.disk) 12000 }}
  networkPerGb5Min: {{ div (int64 .Values.prices.network) 1000 }}
  gpuPerUnit5Min: {{ div (int64 (get .Values.prices.gpu "nvidia.com/gpu" | default 0)) 12000 }}
{{- if .Values.ledger.enabled }}
ledger:
  folder: /etc/mandala-ledger
  connections: {{ int .Values.funding.connections }}
{{- end }}
{{- with .Values.funding }}
funding:
  minimumBalanceSatoshis: {{ int64 .minimumBalanceSatoshis }}
  minimumRunway: {{ .minimumRunway | quote }}
  resumeMarginSatoshis: {{ int64 .resumeMarginSatoshis }}
  lowRunway: {{ .lowRunway | quote }}
  welcomeSatoshis: {{ int64 .welcomeSatoshis }}
  pollInterval: {{ .pollInterval | quote }}
  topUpUrl: {{ .topUpUrl | quote }}
  topUpText: {{ .topUpText | quote }}
{{- end }}
{{- with .Values.webhook }}
webhook:
  enabled: {{ .enabled }}
  host: 0.0.0.0
  port: {{ int .port }}
  certificateLifetime: {{ .certificateLifetime | quote }}
  certificateSecret: {{ ternary "mandala-webhook-tls" "" .certManager.enabled | quote }}
{{- end }}
leaderElection:
  enabled: true
  leaseName: mandala-operator
  namespace: {{ .Release.Namespace }}
podSecurityVersion: {{ .Values.podSecurityVersion | quote }}
userNamespaces: {{ .Values.userNamespaces }}
{{- end }}
