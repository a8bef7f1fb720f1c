# The defaults of the chart of b3620170. Never change them.
domain: ""
discovery: true
url:
  scheme: https
  port: 0
images:
  prefix: ghcr.io/mandala-network
  tag: ""
  mirror: ""
  operator: ""
  builder: ""
  activator: ""
  billing: ""
  bridge: ""
  gateway: ""
  market: ""
  backup: ""
  runner: ""
  runnerGpu: ""
  runnerCuda: ""
  vllm: docker.io/vllm/vllm-openai:v0.36.0
  registry: docker.io/library/registry:3.1
  prometheus: quay.io/prometheus/prometheus:v3.5.1
  node: docker.io/library/node:22-alpine
  python: docker.io/library/python:3.12-slim
  languages:
    node-18: docker.io/library/node:18-slim
    node-20: docker.io/library/node:20-slim
    node-22: docker.io/library/node:22-slim
    node-24: docker.io/library/node:24-slim
    node-25: docker.io/library/node:25-slim
    node-26: docker.io/library/node:26-slim
    python-3.9: docker.io/library/python:3.9-slim
    python-3.10: docker.io/library/python:3.10-slim
    python-3.11: docker.io/library/python:3.11-slim
    python-3.12: docker.io/library/python:3.12-slim
    python-3.13: docker.io/library/python:3.13-slim
    python-3.14: docker.io/library/python:3.14-slim
    python-3.15: docker.io/library/python:3.15-slim
    go-1.26: docker.io/library/debian:trixie-slim
    rust-1.94: docker.io/library/debian:trixie-slim
    rust-1.98: docker.io/library/debian:trixie-slim
    rust-1.100: docker.io/library/debian:trixie-slim
    ruby-3.2: docker.io/library/ruby:3.2-slim
    ruby-3.3: docker.io/library/ruby:3.3-slim
    ruby-3.4: docker.io/library/ruby:3.4-slim
    ruby-4.0: docker.io/library/ruby:4.0-slim
    java-17: docker.io/library/eclipse-temurin:17-jre
    java-21: docker.io/library/eclipse-temurin:21-jre
    java-25: docker.io/library/eclipse-temurin:25-jre
    php-8.5: docker.io/library/php:8.5-cli
    dotnet-10: mcr.microsoft.com/dotnet/aspnet:10.0
  tools:
    node-18: docker.io/library/node:18
    node-20: docker.io/library/node:20
    node-22: docker.io/library/node:22
    node-24: docker.io/library/node:24
    node-25: docker.io/library/node:25
    node-26: docker.io/library/node:26
    python-3.9: docker.io/library/python:3.9
    python-3.10: docker.io/library/python:3.10
    python-3.11: docker.io/library/python:3.11
    python-3.12: docker.io/library/python:3.12
    python-3.13: docker.io/library/python:3.13
    python-3.14: docker.io/library/python:3.14
    python-3.15: docker.io/library/python:3.15
    go-1.26: docker.io/library/golang:1.26
    rust-1.94: docker.io/library/rust:1.94
    rust-1.98: docker.io/library/rust:1.98
    rust-1.100: docker.io/library/rust:1.100
    ruby-3.2: docker.io/library/ruby:3.2
    ruby-3.3: docker.io/library/ruby:3.3
    ruby-3.4: docker.io/library/ruby:3.4
    ruby-4.0: docker.io/library/ruby:4.0
    java-17: docker.io/library/maven:3-eclipse-temurin-17
    java-21: docker.io/library/maven:3-eclipse-temurin-21
    java-25: docker.io/library/maven:3-eclipse-temurin-25
    php-8.5: docker.io/library/php:8.5-cli
    dotnet-10: mcr.microsoft.com/dotnet/sdk:10.0
  frontend: docker.io/nginxinc/nginx-unprivileged:1.28-alpine
  buildah: quay.io/buildah/stable:v1.43.5
  mysql: docker.io/library/mysql:9
  mongo: ""
  redis: docker.io/library/redis:8
  postgres:
    "18": docker.io/pgvector/pgvector:0.8.7-pg18
  pullPolicy: IfNotPresent
  pullSecrets: []
serviceAccountAnnotations:
  operator: {}
  activator: {}
  bridge: {}
  gateway: {}
  market: {}
  registry: {}
crds:
  install: true
priorityClassName: ""
preemptionPolicy: PreemptLowerPriority
logLevel: info
operator:
  replicas: 2
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 640Mi}
  javaOptions: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
diskLimits:
  mode: auto
  registryGiB: 20
  keepFreePercent: 10
  overcommitPercent: 0
reconcile:
  threads: 32
  rolloutTimeout: 5m
  driftCheck: 10m
spores:
  maxBundleBytes: 268435456
  measureInterval: 1m
  trustedKeys: {}
  revoked: {}
  profiles: {}
  requireSbom: false
  sigstoreTrustedRoot: ""
  collector:
    endpoint: ""
    namespace: ""
    podLabels: {}
    port: 4318
inference:
  sharedProjects: []
  allowMock: false
  runtimeClassName: ""
  maxModelBytes: 21474836480
jobs:
  preemption: false
  receiptKey:
    existingSecret: ""
canary:
  enabled: true
  interval: 30s
  deadline: 3m
webhook:
  enabled: true
  failurePolicy: Ignore
  port: 10250
  certificateLifetime: 720h
  certManager:
    enabled: false
    issuerRef: {}
ingress:
  className: ""
  annotations: {}
  inherit: auto
  namespace: ""
  ports: [80, 443, 8000, 8443]
  trustedProxies: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, "fc00::/7"]
  gateway:
    name: ""
    namespace: ""
    listeners: []
domains:
  requireProof: true
  recheck: 1d
  grace: 3d
  dns:
    servers: []
    timeout: 3s
tls:
  acme:
    enabled: false
    server: https://acme-v02.api.letsencrypt.org/directory
    email: ""
    caBundle: ""
    caFile: ""
    selfCheckUrl: ""
  wildcard:
    secretName: ""
    hosts: []
registry:
  enabled: true
  replicas: 1
  host: ""
  insecure: false
  realm: ""
  service: mandala-registry
  issuer: mandala
  grantLifetime: 30d
  keepUnneeded: 7d
  sweepInterval: 6h
  garbageCollection:
    schedule: "10 4 * * *"
    timeoutMinutes: 10
    deleteUntagged: false
  token:
    existingSecret: ""
  uploadKey:
    existingSecret: ""
  clusterIP: ""
  port: 5000
  resources:
    requests: {cpu: 100m, memory: 64Mi}
    limits: {memory: 512Mi}
  storage:
    driver: {}
    credentialsSecret: ""
    size: 50Gi
    className: ""
    existingClaim: ""
  ingress:
    enabled: true
    className: ""
    annotations: {}
    tlsSecretName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
token:
  clusterIP: ""
build:
  timeout: 20m
  cpu: "1"
  memory: 2Gi
  diskBytes: 8589934592
  maxSourceBytes: 536870912
  maxSourceFiles: 50000
  cacheBytes: 536870912
  sharedCacheProject: ""
  environment: {}
  dockerfile:
    enabled: auto
    atOnce: 4
    atOncePerProject: 1
    diskBytes: 10737418240
    processes: 2048
    appArmorProfile: ""
  allowedCidrs: []
trust:
  bundle: ""
  existingConfigMap: ""
network:
  deniedCidrs: []
  mail: ""
  awaitPolicies: true
  loadBalancerCidrs: []
  dns:
    namespace: kube-system
    podLabels: {k8s-app: kube-dns}
    cidrs: []
  enabled: false
  name: ""
  region: ""
  key:
    existingSecret: ""
  bootstrapPeers: []
  announceAddresses: []
  announceCapacity: false
  listProviders: true
  maxPeers: 50
  service:
    type: ClusterIP
    port: 4001
    nodePort: 0
    externalTrafficPolicy: Local
    annotations: {}
  policy:
    minPriceSatoshis: 1
    models: []
    payers: {}
    postpaidProject: ""
    maxJobs: 32
    maxJobsPerPayer: 4
    maxStoredJobs: 1000
    maxPromptBytes: 65536
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
podSecurityVersion: v1.31
userNamespaces: true
activator:
  enabled: true
  replicas: 2
  holdSeconds: 60
  mostHeld: 100
  mostConnections: 4000
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 320Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
edge:
  enabled: true
  hosts: []
  answerSeconds: 60
  ingress:
    enabled: true
    className: ""
    annotations: {}
    tlsSecretName: ""
  gateway:
    parentRefs: []
gpu:
  defaultQuota: 0
  runtimeClassName: ""
tee:
  runtimeClassName: ""
prices:
  cpu: 12000000
  memory: 6000000
  disk: 120000
  network: 200000
  gpu:
    nvidia.com/gpu: 60000000
  tee: 36000000
  tokensIn: {}
  tokensOut: {}
  unusedCpu: 0
  unusedMemory: 0
  registry: 0
  currency:
    code: ""
    rate: ""
    url: ""
    maxAge: 6h
    maxChangePercent: 25
    prices: {}
ledger:
  enabled: true
  database:
    url: ""
    existingSecret: ""
    caSecret: ""
    cacheBytes: 134217728
    resources:
      requests: {cpu: 100m, memory: 256Mi}
      limits: {memory: 512Mi}
    storage:
      size: 20Gi
      className: ""
      existingClaim: ""
    nodeSelector: {}
    tolerations: []
    affinity: {}
  nodeKey:
    existingSecret: ""
prometheus:
  enabled: false
  scrapeInterval: 30s
  retention: 8d
  retentionSize: 6GB
  verifyKubelets: false
  storage:
    size: 8Gi
    className: ""
    existingClaim: ""
  resources:
    requests: {cpu: 25m, memory: 96Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
billing:
  prometheus:
    url: ""
    caSecret: ""
    tokenSecret: ""
    tenant: ""
    tenantHeader: X-Scope-OrgID
    timeout: 1m
    maxAnswerBytes: 536870912
    cadvisor: job="cadvisor"
    kubelet: job="kubelet"
    operator: ""
    requests: ""
    pods: container="",image="",pod!=""
  window: 5m
  staleness: 2m
  delay: 15s
  interval: 15s
  windowsPerTick: 6
  history: 6h
  writeOffAfter: 1d
  disk: requested
  alerts:
    node: ""
    interval: 10s
    oldest: 1d
    provider:
      emails: []
      webhooks: []
      interval: 1m
    mail:
      host: ""
      port: 587
      encryption: starttls
      user: ""
      passwordSecret: ""
      from: ""
      timeout: 15s
    webhooks:
      allowHttp: false
      allowAddresses: []
      timeout: 10s
  audit:
    interval: 1h
  archive:
    keep: 7d
  replicas: 1
  connections: 4
  resources:
    requests: {cpu: 50m, memory: 160Mi}
    limits: {memory: 384Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
bridge:
  enabled: true
  url: ""
  providerKeys: []
  refusedKeys: []
  calls:
    shareBasisPoints: 1000
  replicas: 2
  session:
    length: 15m
    existingSecret: ""
  access:
    existingSecret: ""
  http:
    mostBodyBytes: 1048576
    mostHeaderBytes: 1114112
    mostConnections: 4096
    readTimeout: 20s
    headerTime: 10s
    trustedProxies: []
    bodyTime: 60s
    drain: 5s
    grace: 25s
  upload:
    urlLife: 2h
    mostMebibytes: 256
    atOnce: 4
    time: 2h
    mostUnpackedMebibytes: 512
    mostFiles: 50000
  public:
    name: ""
    contact: ""
    termsUrl: ""
    privacyUrl: ""
    abuseContact: ""
    downloads: true
    maxCpuMilli: 4000
    maxMemoryGi: 8
    gpuType: ""
    gpuTotal: 0
  limit:
    identity: {perSecond: 100, burst: 500}
    address: {perSecond: 500, burst: 2000}
    handshake: {perSecond: 20, burst: 100}
    session: {perSecond: 200, burst: 1000}
  exec:
    time: 1h
    atOnce: 50
    atOnceInProject: 10
    mostMebibytes: 1024
  exports:
    time: 1h
    allowAddresses: []
  audit:
    keep: 400d
  project:
    mostFree: 10
    welcome: invited
    mostUnpaid: 1000
    unpaidLifetime: 7d
    readyTimeout: 20s
    readableAddresses: true
    template:
      quota: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
      runtimeClassName: ""
      nodeSelector: {}
      reclaimAfter: ""
      depositSatoshis: 100000
  templateRepository: ""
  signUp: open
  payments:
    verifier: arc
    playMoney: false
    prefixLife: 15m
    most: 2100000000000000
    waitTime: 10s
    preset: ""
    main: {arcUrl: "", headersUrl: "", indexUrl: ""}
    test: {arcUrl: "", headersUrl: "", indexUrl: ""}
    deposits:
      interval: 1m
      requestsPerSecond: 3
      largeSatoshis: 100000000
    testPayers: []
    tokensSecret: ""
  lightning:
    url: ""
    secretName: ""
    bsvPerBtc: 0
    invoiceLife: 15m
  wallet:
    main: {sweepTo: ""}
    test: {sweepTo: ""}
    sweepAbove: 100000
    keep: 0
    feePerKilobyte: 100
    funding: 500
    every: 1m
  service:
    clusterIP: ""
    port: 7777
  ingress:
    enabled: true
    host: ""
    className: ""
    annotations: {}
    tls: true
    tlsSecretName: ""
  connections: 10
  scratch: 8Gi
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 768Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
console:
  enabled: true
  host: ""
  tlsSecretName: ""
  overrideFolder: ""
gateway:
  enabled: false
  replicas: 2
  node:
    id: node-1
    existingSecret: ""
    digits: schnorr
    keyId: node-key-1
    endpoint: ""
    region: ""
    latencyEstimateMs: 0
  router:
    anybody: false
    allow: ""
    follow: ""
    mute: ""
    block: ""
    projects: {}
    keyId: ""
    publicKey: ""
    endpoint: ""
    heartbeat: 10s
  manifest:
    roles: node
    bands: {}
    formats: text
  relays:
    discover: false
    publish: false
    count: 3
    every: 1h
    bootstrap: wss://relay.damus.io,wss://relay.snort.social,wss://eden.nostr.land,wss://relay.nostr.info,wss://rbr.bio
    aggregators: https://rbr.bio/relays.json,https://relays.nostr.info/relays.json
    trust: ""
    minScore: 1
    maxResults: 25
    privateAddresses: []
  sandbox:
    mode: disabled
    allowedRunners: ""
    allowedEndpoints: ""
  offload:
    peers: {}
    allowHttp: false
    models: ""
    anyPrice: false
  admin:
    keys: ""
    endpoint: ""
  runner:
    kind: cluster
    allowMock: false
    url: http://localhost:8085
    model: ""
    contextWindow: 4096
    abilities: []
    timeout: 2m
  limit:
    promptBytes: 262144
    tokens: 4096
    atOnce: 4
    load: 0
    rate: 0
    rateWindow: 1m
  payment:
    required: false
    life: 5m
    verifyUrl: ""
    acceptUnverified: false
    verifyTimeout: 5s
    verifyAttempts: 3
    mostFeeSats: 1000
    mostFeeBasisPoints: 1000
    lightning:
      url: ""
      secretName: ""
      bsvPerBtc: 0
      invoicesPerMinute: 600
      invoicesPerKey: 120
  http:
    mostBodyBytes: 1048576
    mostConnections: 4096
    idleTimeout: 3m
    drain: 5s
    grace: 25s
  connections: 8
  service:
    port: 8088
  ingress:
    enabled: true
    host: ""
    tls: true
    tlsSecretName: ""
    className: ""
    annotations: {}
  resources:
    requests: {cpu: 100m, memory: 224Mi}
    limits: {memory: 384Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
funding:
  minimumBalanceSatoshis: 1
  minimumRunway: 0s
  resumeMarginSatoshis: 1000
  lowRunway: 24h
  welcomeSatoshis: 0
  pollInterval: 2s
  connections: 4
  topUpUrl: ""
  topUpText: ""
data:
  keepRemoved: 7d
logs:
  keep: 7d
  kibibytesPerProject: 512
backup:
  schedule: ""
  timeZone: Etc/UTC
  keep: 3
  s3Secret: ""
  ledger:
    schedule: "47 * * * *"
    keep: 24
    alertAfterHours: 3
  volumes: true
  timeoutHours: 6
  volumeTimeoutMinutes: 60
  alertAfterHours: 30
  storage:
    size: 200Gi
    className: ""
    existingClaim: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
metrics:
  annotations: true
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}
  dashboards:
    enabled: false
    labels: {}
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
tracing:
  endpoint: ""
  sampleRatio: 1
  metrics: false
networkPolicy:
  enabled: true
  registryFrom: []
  webhookFrom: []
  metricsFrom: []
