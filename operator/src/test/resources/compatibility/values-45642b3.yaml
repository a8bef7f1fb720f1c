# The defaults of the oldest chart that can be upgraded. Never change them.
domain: ""
url:
  scheme: https
  port: 0
images:
  operator: ""
  builder: ""
  activator: ""
  billing: ""
  bridge: ""
  gateway: ""
  runner: ""
  runnerGpu: ""
  registry: docker.io/library/registry:3
  node: docker.io/library/node:22-alpine
  python: docker.io/library/python:3.12-slim
  frontend: docker.io/nginxinc/nginx-unprivileged:1.28-alpine
  buildah: quay.io/buildah/stable:v1.40.1
  mysql: docker.io/library/mysql:9
  mongo: docker.io/library/mongo:8
  redis: docker.io/library/redis:8
  pullPolicy: IfNotPresent
  pullSecrets: []
crds:
  install: true
operator:
  replicas: 2
  resources:
    requests: {cpu: 100m, memory: 192Mi}
    limits: {memory: 640Mi}
  javaOptions: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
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
inference:
  sharedProjects: []
  allowMock: false
  runtimeClassName: ""
  maxModelBytes: 21474836480
jobs:
  preemption: false
canary:
  enabled: true
  interval: 30s
  deadline: 3m
ingress:
  className: ""
  annotations: {}
  namespace: kube-system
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
  wildcard:
    secretName: ""
    hosts: []
registry:
  enabled: true
  host: ""
  insecure: false
  realm: ""
  service: mandala-registry
  issuer: mandala
  grantLifetime: 30d
  keepUnneeded: 7d
  sweepInterval: 6h
  token:
    existingSecret: ""
  clusterIP: ""
  port: 5000
  resources:
    requests: {cpu: 50m, memory: 64Mi}
    limits: {memory: 512Mi}
  storage:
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
  timeout: 10m
  cpu: "1"
  memory: 1Gi
  diskBytes: 4294967296
  maxSourceBytes: 536870912
  maxSourceFiles: 50000
  cacheBytes: 536870912
  environment: {}
  dockerfile:
    enabled: auto
    atOnce: 4
    atOncePerProject: 1
    diskBytes: 10737418240
    processes: 2048
  allowedCidrs: []
trust:
  bundle: ""
  existingConfigMap: ""
network:
  deniedCidrs: []
  dns:
    namespace: kube-system
    podLabels: {k8s-app: kube-dns}
    cidrs: []
podSecurityVersion: v1.31
activator:
  enabled: true
  replicas: 2
  holdSeconds: 60
  mostHeld: 100
  mostConnections: 4000
  resources:
    requests: {cpu: 50m, memory: 96Mi}
    limits: {memory: 256Mi}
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
ledger:
  enabled: true
  database:
    url: ""
    existingSecret: ""
    cacheBytes: 134217728
    resources:
      requests: {cpu: 50m, memory: 256Mi}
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
  replicas: 1
  connections: 4
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 384Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
bridge:
  enabled: true
  url: ""
  replicas: 2
  session:
    length: 15m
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
    maxCpuMilli: 4000
    maxMemoryGi: 8
    gpuType: ""
    gpuTotal: 0
  limit:
    identity: {perSecond: 100, burst: 500}
    address: {perSecond: 500, burst: 2000}
    handshake: {perSecond: 20, burst: 100}
  audit:
    keep: 400d
  project:
    mostFree: 10
  payments:
    verifier: arc
    prefixLife: 15m
    most: 2100000000000000
    waitTime: 10s
    main: {arcUrl: "", headersUrl: ""}
    test: {arcUrl: "", headersUrl: ""}
    tokensSecret: ""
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
    publish: false
    count: 3
    every: 1h
    bootstrap: wss://relay.damus.io,wss://relay.snort.social,wss://eden.nostr.land,wss://relay.nostr.info,wss://rbr.bio
    aggregators: https://rbr.bio/relays.json,https://relays.nostr.info/relays.json
    trust: ""
    minScore: 1
    maxResults: 25
    privateAddresses: []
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
    verifyTimeout: 5s
    verifyAttempts: 3
    mostFeeSats: 1000
    mostFeeBasisPoints: 1000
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
    requests: {cpu: 50m, memory: 128Mi}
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
metrics:
  annotations: true
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
tracing:
  endpoint: ""
  sampleRatio: 1
networkPolicy:
  enabled: true
  registryFrom: []
  metricsFrom: []
