# Only `domain` is required. Unknown values are rejected. Durations look like 30s, 10m, 1h or 30d.
# Secrets and ConfigMaps are in the release's namespace. If an `existingSecret` or `existingClaim` is empty, the chart creates one and keeps it.
# An empty `className` or `clusterIP` leaves the choice to the cluster.

# Required. Agents are served at `<agent>.<project>.<domain>`.
domain: ""

# Fills empty values from the cluster: the ingress controller, the certificate issuer and addresses (docs/providers/install.md).
discovery: true

# Affects only the URLs that are reported.
url:
  # http or https.
  scheme: https
  # External port; 0 is the scheme's default.
  port: 0

# Full references. Mandala's own images default to PREFIX/NAME:TAG.
images:
  prefix: ghcr.io/mandala-network
  # Empty: the chart's appVersion.
  tag: ""
  # Put in front of third-party images from docker.io and quay.io, as in MIRROR/docker.io/library/redis:8.
  mirror: ""
  operator: ""
  builder: ""
  # It also has the egress proxy, which runs in projects.
  activator: ""
  billing: ""
  bridge: ""
  gateway: ""
  market: ""
  backup: ""
  runner: ""
  # For GGUF models on GPUs. Empty: such Runners must name an image.
  runnerGpu: ""
  # Runs ONNX models on NVIDIA GPUs. Empty: such Runners must set spec.image.
  runnerCuda: ""
  # For backend vllm on NVIDIA GPUs. Empty: such Runners must set spec.image.
  vllm: docker.io/vllm/vllm-openai:v0.36.0
  # The OCI registry.
  registry: docker.io/library/registry:3.1
  # For prometheus.enabled.
  prometheus: quay.io/prometheus/prometheus:v3.5.1
  # For Node.js without a version. Needs sh, node and npm.
  node: docker.io/library/node:22-alpine
  # For Python without a version. Needs sh, python3 and pip.
  python: docker.io/library/python:3.12-slim
  # Run images by language and version; null removes one.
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
  # Build images by the same names, with a C compiler and headers.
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
  # Base of static sites. Needs only /usr/sbin/nginx, 1.20 or later.
  frontend: docker.io/nginxinc/nginx-unprivileged:1.28-alpine
  # Builds Dockerfiles. Needs bash, buildah and a policy.json. Pin it: output depends on the version.
  buildah: quay.io/buildah/stable:v1.43.5
  # Also runs the ledger. Needs mysqld, mysql, mysqldump, sh, awk, sed and gzip.
  mysql: docker.io/library/mysql:9
  # Needs mongod, mongosh, mongodump, mongorestore and awk; or ferretdb 1 and sqlite3. Empty: Docker Hub's mongo:8.0.30, or mongo:8 where that may have run.
  mongo: ""
  # Needs redis-server, redis-cli, sh and gzip. The modules in /usr/local/lib/redis/modules are loaded.
  redis: docker.io/library/redis:8
  # By major version; new databases get the newest. Needs PostgreSQL's programs and contrib modules, pgvector, sh, gzip, awk, perl, openssl, and user 65532 or nss_wrapper.
  postgres:
    "18": docker.io/pgvector/pgvector:0.8.7-pg18
  # For this chart's pods.
  pullPolicy: IfNotPresent
  # Secret names, for this chart's pods only.
  pullSecrets: []

# For cloud workload identity. The registry has a ServiceAccount only with registry.storage.driver.
serviceAccountAnnotations:
  operator: {}
  activator: {}
  bridge: {}
  gateway: {}
  market: {}
  registry: {}

crds:
  # Set false to apply files/crds yourself.
  install: true

# For this chart's pods. Empty: the chart creates a class above tenants' pods.
priorityClassName: ""
# For that class. With Never, Mandala's pods wait on a full cluster.
preemptionPolicy: PreemptLowerPriority

# For the operator, activator, billing, bridge, gateway and market: debug, info, warn or error.
logLevel: info

operator:
  # One leads; all issue registry tokens.
  replicas: 2
  # The heap is 60% of the limit; the default fits 10,000 agents.
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 640Mi}
  # Extra JVM flags, echoed on stderr. The image's flags take precedence.
  javaOptions: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}

diskLimits:
  # enforce: refuse what exceeds the registry quota or the free disk, and stop agents with overfull volumes. measure: neither. auto: enforce on a new installation; an upgrade changes nothing.
  mode: auto
  # Registry quota of a project without spec.quota.registry.
  registryGiB: 20
  # Share of a node's disk, and of the registry's block volume, that new volumes, builds and pushes may not take. A kubelet evicts pods below 5%.
  keepFreePercent: 10
  # Most that the sizes of a node's local volumes may add up to, in percent of the room for them. 0: no limit.
  overcommitPercent: 0

reconcile:
  # Concurrent reconciles.
  threads: 32
  # Time for a release to become ready before rollback.
  rolloutTimeout: 5m
  # Resync interval.
  driftCheck: 10m

spores:
  # Limit for a bundle and its binary. The operator needs four times this on disk.
  maxBundleBytes: 268435456
  # Prometheus polling interval.
  measureInterval: 1m
  # Base64 public keys that all projects trust, by name.
  trustedKeys: {}
  # Banned public keys and bundle digests, each with a reason. Stops running spores.
  revoked: {}
  # Maps allowed lsm_profile names to apparmor/NAME or seccomp/FILE.
  profiles: {}
  # Starts a bundle only with an SBOM that its signer has signed.
  requireSbom: false
  # The content of a Sigstore `trusted_root.json`. Empty: that of the public instance, as of this release.
  sigstoreTrustedRoot: ""
  # The OpenTelemetry collector for spores with `spec.telemetry`. Tenants' programs can send it anything.
  collector:
    # OTLP/HTTP URL. Empty: none.
    endpoint: ""
    # Where its pods are, for the projects' network policies. Empty: outside the cluster.
    namespace: ""
    # Labels of its pods.
    podLabels: {}
    # The port of its pods.
    port: 4318

inference:
  # Projects whose Runners and model files all projects may use.
  sharedProjects: []
  # Allows the mock backend, for tests.
  allowMock: false
  # For Runner pods. Empty: gpu.runtimeClassName if they have GPUs.
  runtimeClassName: ""
  # Download limit; a download may use this much node disk.
  maxModelBytes: 21474836480

jobs:
  # Lets other jobs preempt those with a negative priority.
  preemption: false
  receiptKey:
    # Secret with `key`: the Ed25519 key that signs job receipts, 64 hex digits.
    existingSecret: ""

# A Project that the operator changes regularly to test itself.
canary:
  enabled: true
  interval: 30s
  # Reconcile delay at which liveness fails.
  deadline: 3m

# The admission webhook, served by every operator replica (docs/providers/webhook.md).
webhook:
  # Reject resources that cannot work when they are applied. The operator enforces the same rules either way.
  enabled: true
  # What happens while no replica answers. Ignore admits the resource unchecked; Fail blocks creation and spec changes.
  failurePolicy: Ignore
  # Port in the operator's pods. The firewalls of most managed control planes already allow 10250.
  port: 10250
  # Lifetime of the serving certificates that the operator issues. They are renewed after half of it.
  certificateLifetime: 720h
  certManager:
    # Let cert-manager issue the certificate and inject the CA bundle.
    enabled: false
    # Issuer, as in a Certificate's spec. It must provide ca.crt. Empty: the chart creates a CA.
    issuerRef: {}

# The ingress controller, and agents' Ingresses.
ingress:
  className: ""
  annotations: {}
  # The registry, bridge, gateway and edge also get this class and these annotations. Their own take precedence. auto: with discovery, unless you set annotations.
  inherit: auto
  # Namespace of the controller's pods; agents accept outside traffic only from there. Empty: discovered, or kube-system.
  namespace: ""
  # Controller pod ports open to builds and agents, for reaching the registry and other agents. Ingresses that trust private addresses then
  # trust tenants: add authentication, or set [] and use build.allowedCidrs.
  ports: [80, 443, 8000, 8443]
  # The controller's source ranges, passed to agents as MANDALA_TRUSTED_PROXIES.
  trustedProxies: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, "fc00::/7"]
  gateway:
    # A Gateway of the Gateway API. If set, all hosts get HTTPRoutes instead of Ingresses, and classes and annotations are unused.
    name: ""
    # Empty: ingress.namespace.
    namespace: ""
    # Listeners for the installation's own hosts, at most 32. Empty: all. Custom domains always use all.
    listeners: []

domains:
  # Requires a TXT record. If false, the first claim wins.
  requireProof: true
  # Interval for rechecking verified domains.
  recheck: 1d
  # How long a domain outlives its record.
  grace: 3d
  dns:
    # Resolver addresses, with optional port. Empty: the operator pod's. List several of your own if tenants could influence one.
    servers: []
    # Per server.
    timeout: 3s

tls:
  acme:
    # The operator issues certificates for custom domains. Enabling this accepts the authority's terms.
    enabled: false
    # ACME directory. Test with https://acme-staging-v02.api.letsencrypt.org/directory.
    server: https://acme-v02.api.letsencrypt.org/directory
    # Account contact.
    email: ""
    # PEM roots for the server. Empty: system roots.
    caBundle: ""
    # A file in the operator's pod, instead of caBundle.
    caFile: ""
    # Ingress controller URL for self-checks, such as http://traefik.kube-system.svc. Empty: the Ingress's status address, port 80.
    selfCheckUrl: ""
  wildcard:
    # TLS Secret with your certificate for agents.
    secretName: ""
    # `*.<project>.<domain>` for each project it covers.
    hosts: []

registry:
  # Set false to use your own.
  enabled: true
  # More than one needs storage.driver.
  replicas: 1
  # Host in image references. Empty: `registry.<domain>`.
  host: ""
  # Uses plain HTTP.
  insecure: false
  # Token URL. Empty: /token at that host.
  realm: ""
  # Token audience.
  service: mandala-registry
  # Token issuer.
  issuer: mandala
  # Validity of project credentials, renewed at half.
  grantLifetime: 30d
  # Retention of unused sources and images.
  keepUnneeded: 7d
  # Cleanup interval; 0s disables it.
  sweepInterval: 6h
  garbageCollection:
    # Cron schedule in UTC; empty disables it. Pushes pause 20 minutes later, until it ends.
    schedule: "10 4 * * *"
    # A collection that takes longer is stopped.
    timeoutMinutes: 10
    # Also deletes images whose tags have moved. Unsafe with version 2 of the registry.
    deleteUntagged: false
  token:
    # TLS Secret with the RSA key that signs tokens.
    existingSecret: ""
  uploadKey:
    # Secret with `http-secret`: random text that signs upload state.
    existingSecret: ""
  clusterIP: ""
  port: 5000
  resources:
    requests: {cpu: 100m, memory: 64Mi}
    limits: {memory: 512Mi}
  storage:
    # Object storage instead of a volume: s3, gcs or azure, with that driver's parameters.
    driver: {}
    # Secret with the driver's credentials as variables, such as REGISTRY_STORAGE_S3_SECRETKEY.
    credentialsSecret: ""
    # Must hold all sources and images.
    size: 50Gi
    className: ""
    existingClaim: ""
  ingress:
    enabled: true
    className: ""
    annotations: {}
    # Empty: mandala-registry-tls.
    tlsSecretName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}

token:
  # Fixed address for the token endpoint's Service.
  clusterIP: ""

build:
  # Per build.
  timeout: 20m
  # Limit per container. The request is 250m.
  cpu: "1"
  # Limit per container. The request is the larger of 1Gi and half of this.
  memory: 2Gi
  # For source, dependencies and temporary files.
  diskBytes: 8589934592
  # Unpacked size.
  maxSourceBytes: 536870912
  # Files per source.
  maxSourceFiles: 50000
  # Package cache per project and language; 0 disables it.
  cacheBytes: 536870912
  # A project of your own whose installed dependencies all builds reuse. Tenants can read its packages.
  sharedCacheProject: ""
  # Mirror and proxy variables. Tenants can read them.
  environment: {}
  dockerfile:
    # true, false, or auto (on from Kubernetes 1.33).
    enabled: auto
    # Concurrent builds in the installation.
    atOnce: 4
    # Per project.
    atOncePerProject: 1
    # Per build, including base images and output.
    diskBytes: 10737418240
    # Processes and threads per build.
    processes: 2048
    # A profile that allows mounts and is loaded on every node, such as cluster/apparmor/mandala-build. Empty: the runtime's.
    appArmorProfile: ""
  # Private mirrors and proxies that builds may reach.
  allowedCidrs: []

trust:
  # PEM roots for builds and agents. Replaces the images' bundle, so include public roots.
  bundle: ""
  # ConfigMap with ca.crt, instead of bundle.
  existingConfigMap: ""

network:
  # Blocked for tenants, in addition to private, link-local, CGNAT and unique-local ranges.
  deniedCidrs: []
  # Tenants' outgoing ports 25, 465 and 587: open or closed. Empty: closed when new, and an upgrade keeps what it had.
  mail: ""
  # A tenant's program starts only once its pod's network policies hold. Turn it off only if your network holds a new pod's packets itself.
  awaitPolicies: true
  # Load balancers and host-network controllers that may connect to agents, on any port. Leave pod ranges out.
  loadBalancerCidrs: []
  dns:
    namespace: kube-system
    podLabels: {k8s-app: kube-dns}
    # DNS servers that are not pods, such as 169.254.20.10/32 for NodeLocal DNSCache.
    cidrs: []
  # Runs the market, which joins the open network (docs/providers/network.md). Requires the ledger. The values below are the market's.
  enabled: false
  # Name in the list of providers. Empty: the domain.
  name: ""
  # Announced, if set.
  region: ""
  key:
    # Secret with `key`: the Ed25519 key behind the peer ID, 64 hex digits.
    existingSecret: ""
  # Multiaddresses of peers to connect to, such as /dns4/peer.example.com/tcp/4001.
  bootstrapPeers: []
  # Multiaddresses at which others reach the Service.
  announceAddresses: []
  # Announces the CPU, memory and GPUs that are left for agents. You must allow the market to list nodes and pods (docs/providers/network.md).
  announceCapacity: false
  # Links to other providers on your public page. Anyone on the network can put one there.
  listProviders: true
  maxPeers: 50
  service:
    # With ClusterIP, only connections that the market opens leave the cluster.
    type: ClusterIP
    port: 4001
    # 0: Kubernetes picks one.
    nodePort: 0
    # Local keeps the peers' addresses, by which connections are limited.
    externalTrafficPolicy: Local
    annotations: {}
  policy:
    # The lowest price that is claimed, so offers with a lower reward are refused. Only actual usage is charged.
    minPriceSatoshis: 1
    # Model IDs to sell. Empty: those of all shared Runners.
    models: []
    # Maps a payer's peer ID or public key (64 hex digits) to the Project whose balance pays.
    payers: {}
    # Project that pays for all other payers; its balance is the credit that you extend. Empty: they are refused.
    postpaidProject: ""
    # Unfinished jobs.
    maxJobs: 32
    # Unfinished jobs of one payer.
    maxJobsPerPayer: 4
    # Per Project, with finished jobs, which are kept for 70 minutes.
    maxStoredJobs: 1000
    maxPromptBytes: 65536
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# Pod Security Standards version of project namespaces, or latest.
podSecurityVersion: v1.31

# Run new agents with an image or a Dockerfile as the image's user, even root, in a user namespace. Turn it off if volumes are on NFS.
userNamespaces: true

# Proxy that wakes sleeping agents and checks callers. Without it, agents stay awake, and those with members or a price have no URL.
activator:
  enabled: true
  replicas: 2
  # How long a request waits for a pod.
  holdSeconds: 60
  # Waiting requests per agent.
  mostHeld: 100
  # Per replica.
  mostConnections: 4000
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 320Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# Routes `<host>/<spore>/` to spores. Requires the activator.
edge:
  enabled: true
  # Empty: the domain.
  hosts: []
  # Time to first byte, then 504.
  answerSeconds: 60
  ingress:
    enabled: true
    # Empty: ingress.className.
    className: ""
    annotations: {}
    # Empty: mandala-edge-tls. Unused if url.scheme is http.
    tlsSecretName: ""
  gateway:
    # Gateways for the edge alone, instead of the Ingress or ingress.gateway. Their pods must be in ingress.namespace.
    parentRefs: []

gpu:
  # GPUs that a new project may use, also one that a stranger creates through the bridge. Needs crds.install.
  defaultQuota: 0
  # For GPU pods, such as nvidia. A Project's class takes precedence.
  runtimeClassName: ""

tee:
  # The class billed as a confidential VM, such as kata-cc-tdx.
  runtimeClassName: ""

# In millisatoshis. Changes apply when billing restarts. Unlisted devices and models are free.
prices:
  # Per core-hour.
  cpu: 12000000
  # Per GiB-hour.
  memory: 6000000
  # Per GiB-hour.
  disk: 120000
  # Per GiB, in or out.
  network: 200000
  # Per device-hour, by resource name.
  gpu:
    nvidia.com/gpu: 60000000
  # Per VM-hour.
  tee: 36000000
  # Per 1,000 tokens, by model.
  tokensIn: {}
  # Per 1,000 tokens, by model.
  tokensOut: {}
  # Per core-hour that a pod requests and does not use; at most `cpu`.
  unusedCpu: 0
  # Per GiB-hour that a pod requests and does not use; at most `memory`.
  unusedMemory: 0
  # Per GiB-hour of images and artifacts.
  registry: 0
  currency:
    # Such as USD. Empty: no currency.
    code: ""
    # The price of one BSV in it. Changing this overrules a fetched rate.
    rate: ""
    # Asked for the rate every 15 minutes. Empty: the rate is fixed.
    url: ""
    # Older rates are refused.
    maxAge: 6h
    # Larger moves within a day are refused.
    maxChangePercent: 25
    # In the currency, by meter, such as `cpu: "0.01"`. Each replaces its price in millisatoshis.
    prices: {}

ledger:
  # If false, everything is free and unmetered.
  enabled: true
  database:
    # JDBC URL of an external MySQL 8.4 or 9. Empty: the chart runs one.
    url: ""
    # Secret with `user` and `password`.
    existingSecret: ""
    # Secret with `ca.crt` for an external MySQL, read at startup. Empty: system roots.
    caSecret: ""
    # Buffer pool; MySQL needs about 250 MiB more.
    cacheBytes: 134217728
    resources:
      requests: {cpu: 100m, memory: 256Mi}
      limits: {memory: 512Mi}
    storage:
      # About 1 KB per project and window.
      size: 20Gi
      className: ""
      existingClaim: ""
    nodeSelector: {}
    tolerations: []
    affinity: {}
  nodeKey:
    # Secret with `key`: the installation's secp256k1 private key, 64 hex digits.
    existingSecret: ""

# A Prometheus for Mandala alone, instead of billing.prometheus.url.
prometheus:
  enabled: false
  # Keep billing.staleness at twice this or more.
  scrapeInterval: 30s
  # The console shows a week.
  retention: 8d
  # The oldest data goes first. Keep it below 80% of the volume.
  retentionSize: 6GB
  # Checks the kubelets' certificates against the cluster's authority. With kubeadm, they are self-signed by default.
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
    # Prometheus, Thanos, Mimir or VictoriaMetrics, with any path prefix. Empty: the chart's, if it is enabled; otherwise billing is not installed.
    url: ""
    # Secret with `ca.crt`. Empty: system roots.
    caSecret: ""
    # Secret with a bearer `token`, read for each query.
    tokenSecret: ""
    # Sent in tenantHeader, for Mimir.
    tenant: ""
    tenantHeader: X-Scope-OrgID
    timeout: 1m
    # Response limit; responses are streamed.
    maxAnswerBytes: 536870912
    # Label matchers for the kubelets' /metrics/cadvisor.
    cadvisor: job="cadvisor"
    # For their /metrics, needed with `billing.disk: used`.
    kubelet: job="kubelet"
    # For the operator. Empty: by pod name.
    operator: ""
    # The ingress controller's request counter, for `mandala agent metrics`; NAMESPACE and AGENT are replaced. Empty: Traefik's in kube-system.
    requests: ""
    # Selects one cAdvisor series per pod.
    pods: container="",image="",pod!=""
  # Billing period, aligned to the Unix epoch. Change it rarely.
  window: 5m
  # Longest normal gap between samples: at least twice the scrape interval.
  staleness: 2m
  # Extra wait for late scrapes.
  delay: 15s
  # Polling interval.
  interval: 15s
  # Catch-up batch size.
  windowsPerTick: 6
  # Lookback for the sample before a gap.
  history: 6h
  # When missing usage is written off.
  writeOffAfter: 1d
  # requested (claim size), or used, which charges only volumes with their own file system, and so nothing on K3s' local-path.
  disk: requested
  alerts:
    # Your name in alerts. Empty: the domain.
    node: ""
    # Polling interval.
    interval: 10s
    # Older threshold crossings are dropped.
    oldest: 1d
    provider:
      # Who is told of the installation's own problems, such as a full disk. Emails need mail.host.
      emails: []
      webhooks: []
      # How often the rules in files/alerts.yaml are evaluated.
      interval: 1m
    mail:
      # SMTP server. Empty: no email.
      host: ""
      port: 587
      # starttls or tls, both enforced; none also disables login, and is only for a server on the same machine.
      encryption: starttls
      # Empty: no login.
      user: ""
      # Secret with `password`, read for each email.
      passwordSecret: ""
      # Required with host.
      from: ""
      # Per server response. A whole email has one minute.
      timeout: 15s
    webhooks:
      allowHttp: false
      # Non-public ranges that webhooks may call.
      allowAddresses: []
      timeout: 10s
  audit:
    interval: 1h
  archive:
    # Age at which receipts, usage entries and model calls move into archives, 3d to 3650d.
    keep: 7d
  replicas: 1
  # Database connections per replica.
  connections: 4
  resources:
    requests: {cpu: 50m, memory: 160Mi}
    limits: {memory: 384Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# The signed API for tenants with a key. Requires the ledger.
bridge:
  enabled: true
  # Public URL, also for uploads, without a trailing slash. Empty: from the Ingress.
  url: ""
  # Identity keys that may credit and block projects, change quotas, start backups and see all earnings, in the console and at /v2/provider.
  providerKeys: []
  # Identity keys whose requests, invitations, tokens and API keys are refused. Their projects run until you block them.
  refusedKeys: []
  calls:
    # Your share of each paid call of an agent, in hundredths of a percent.
    shareBasisPoints: 1000
  replicas: 2
  session:
    # Session lifetime and replay window.
    length: 15m
    # Secret with `keys`: lines of 64 hex digits, newest first.
    existingSecret: ""
  access:
    # Secret with `token`: 64 hex digits, which the access proxy sends to the bridge.
    existingSecret: ""
  http:
    # Excludes uploads.
    mostBodyBytes: 1048576
    # Must fit a payment.
    mostHeaderBytes: 1114112
    # Per replica.
    mostConnections: 4096
    # Longest pause within a request.
    readTimeout: 20s
    # Timeout for headers.
    headerTime: 10s
    # Ingress controller ranges whose X-Forwarded-For is trusted. Without them, limits and the audit log see one address.
    trustedProxies: []
    # Timeout for bodies, except uploads.
    bodyTime: 60s
    # Shutdown accepts requests until none came for this long, up to three times as long.
    drain: 5s
    # Time to finish them afterward.
    grace: 25s
  upload:
    # Validity of an upload URL.
    urlLife: 2h
    # Compressed size.
    mostMebibytes: 256
    # Concurrency per replica.
    atOnce: 4
    # Upload timeout.
    time: 2h
    # The build's limits also apply.
    mostUnpackedMebibytes: 512
    mostFiles: 50000
  public:
    # Your name on the console's public page. Empty: the domain.
    name: ""
    # How tenants reach you: an email address or an https URL. It is public.
    contact: ""
    # The https URL of your terms of service, which the public page links to.
    termsUrl: ""
    # The https URL of your privacy policy.
    privacyUrl: ""
    # Where anybody can report abuse: an email address or an https URL.
    abuseContact: ""
    # Anybody may download the command line from the bridge, if its image is a release's. No project pays for that traffic.
    downloads: true
    # Largest agent, as advertised at /api/v1/public.
    maxCpuMilli: 4000
    maxMemoryGi: 8
    # Advertised GPU model, such as H100, and their number. The public page shows GPU prices if this or gpu.defaultQuota is above 0.
    gpuType: ""
    gpuTotal: 0
  # Rates per replica, by identity, by address (IPv6: /64), and handshakes by address. perSecond 0 is unlimited.
  limit:
    identity: {perSecond: 100, burst: 500}
    address: {perSecond: 500, burst: 2000}
    handshake: {perSecond: 20, burst: 100}
    # All signed-in browsers of one identity.
    session: {perSecond: 200, burst: 1000}
  exec:
    # Time limit of `mandala agent exec`.
    time: 1h
    # Concurrency per replica.
    atOnce: 50
    # Per project and replica.
    atOnceInProject: 10
    # Output limit per command.
    mostMebibytes: 1024
  exports:
    # Time limit of a scheduled export to a tenant's bucket. No project pays for that traffic.
    time: 1h
    # Non-public or denied ranges in which such a bucket may be.
    allowAddresses: []
  audit:
    # Audit log retention.
    keep: 400d
  project:
    # Projects per identity with no more than the welcome credit; 0 is unlimited.
    mostFree: 10
    # Who gets funding.welcomeSatoshis: invited (one project per invitation) or everyone (each project of any new key).
    welcome: invited
    # Projects that await their first deposit, in all; 0 is unlimited.
    mostUnpaid: 1000
    # An empty one is deleted after this time; 0s is never.
    unpaidLifetime: 7d
    # A creation waits this long for a usable project, and then answers 503. With 0s it answers at once, ready or not.
    readyTimeout: 20s
    # New projects begin with a readable address beside their ID. With false, a project gets one when its admin asks.
    readableAddresses: true
    # For the projects that tenants create. Existing ones keep their settings.
    template:
      # GPUs come from gpu.defaultQuota.
      quota: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
      # A sandbox, such as gvisor.
      runtimeClassName: ""
      # Labels of the nodes for all their pods.
      nodeSelector: {}
      # Suspension time after which volumes are deleted, such as 30d. Empty: never.
      reclaimAfter: ""
      # The balance that starts a project without welcome credit.
      depositSatoshis: 100000
  # Public Git repository whose Compose files join the catalog, as URL#REVISION:FOLDER (docs/providers/templates.md).
  templateRepository: ""
  # Whether new keys may create projects: open, invited or closed (docs/providers/signup.md).
  signUp: open
  payments:
    # arc, or trusted-test, which trusts any testnet transaction and rejects mainnet.
    verifier: arc
    # Deposits are play money. `mandala up` sets it for the local cluster; any other domain than localhost is refused.
    playMoney: false
    # Time to pay a top-up after a 402.
    prefixLife: 15m
    # Satoshis per payment.
    most: 2100000000000000
    # Wait for a miner before responding, at most 30s.
    waitTime: 10s
    # public: free public services fill the URLs that are empty.
    preset: ""
    # ARC or Arcade, block header source, and WhatsOnChain's API for deposits. Empty: no mainnet payments.
    main: {arcUrl: "", headersUrl: "", indexUrl: ""}
    # The same for testnet.
    test: {arcUrl: "", headersUrl: "", indexUrl: ""}
    deposits:
      # How often each address is asked about, if the rate allows it.
      interval: 1m
      # The rate that the index allows.
      requestsPerSecond: 3
      # From this sum on, a deposit needs six confirmations instead of one.
      largeSatoshis: 100000000
    # Identity keys that may pay with testnet coins, which are free, or "*" for all.
    testPayers: []
    # Secret with main-arc, main-headers, test-arc and test-headers, and optionally main-index and test-index; values may be empty.
    tokensSecret: ""
  lightning:
    # REST address of your LND, to take top-ups in Bitcoin.
    url: ""
    # Secret with LND's `invoice.macaroon` and `tls.cert`.
    secretName: ""
    # Satoshis of balance that one Bitcoin satoshi buys. Required with `url`.
    bsvPerBtc: 0
    # How long an invoice can be paid.
    invoiceLife: 15m
  wallet:
    # Address or public key to sweep to. Empty: no sweep.
    main: {sweepTo: ""}
    # The same for testnet.
    test: {sweepTo: ""}
    # Confirmed satoshis that trigger a sweep.
    sweepAbove: 100000
    # Satoshis left after a sweep.
    keep: 0
    # In satoshis.
    feePerKilobyte: 100
    # Satoshis paid once to a project key; 0 disables it.
    funding: 500
    # How often the wallet collects deposits, funds project keys and sweeps.
    every: 1m
  service:
    clusterIP: ""
    port: 7777
  ingress:
    enabled: true
    # Empty: `bridge.<domain>`.
    host: ""
    className: ""
    annotations: {}
    tls: true
    # Empty: mandala-bridge-tls.
    tlsSecretName: ""
  # Database connections per replica.
  connections: 10
  # Disk per replica; must fit upload.atOnce uploads.
  scratch: 8Gi
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 768Mi}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# The web console, served by the bridge. Its Ingress has the class and annotations of bridge.ingress.
console:
  enabled: true
  # Passkeys are bound to it. Empty: `console.<domain>`, or no console without bridge.ingress.enabled.
  host: ""
  # Empty: mandala-console-tls.
  tlsSecretName: ""
  # For development: a folder in the bridge's pod that is served instead while it has an index.html.
  overrideFolder: ""

# Serves inference requests. Requires the ledger. Lists given as strings are comma-separated.
gateway:
  enabled: false
  replicas: 2
  node:
    # Name in receipts and for routers.
    id: node-1
    # Secret with `key`: nsec, PEM (PKCS#8, Ed25519) or 64 hex digits.
    existingSecret: ""
    # Type of a hex key: schnorr or ed25519.
    digits: schnorr
    # Key name for first-generation routers.
    keyId: node-key-1
    # Public URL. Empty: from the Ingress.
    endpoint: ""
    # Announced to routers, if set.
    region: ""
    # Announced to routers, if set.
    latencyEstimateMs: 0
  router:
    # Allows every key; free unless payment.required.
    anybody: false
    # Allowed keys (npub).
    allow: ""
    # If set, all other keys are denied.
    follow: ""
    # Denied keys.
    mute: ""
    # Denied keys.
    block: ""
    # Maps allowed keys to the Project that pays.
    projects: {}
    # Key name of the first-generation router.
    keyId: ""
    # Its key: PEM or 64 hex digits.
    publicKey: ""
    # Router that receives heartbeats.
    endpoint: ""
    heartbeat: 10s
  manifest:
    roles: node
    # cpu, ram, disk, net and gpu, in your routers' terms. Omitted ones are unknown.
    bands: {}
    formats: text
  relays:
    # Logs the best relays and names them in the manifest, even without `publish`.
    discover: false
    # Announces to Nostr relays. Needs a Schnorr key, such as the generated one.
    publish: false
    # Relays to publish to.
    count: 3
    # Republish interval.
    every: 1h
    # Initial relays, or `none`.
    bootstrap: wss://relay.damus.io,wss://relay.snort.social,wss://eden.nostr.land,wss://relay.nostr.info,wss://rbr.bio
    # Relay list URLs, or `none`.
    aggregators: https://rbr.bio/relays.json,https://relays.nostr.info/relays.json
    # Score bonuses: URL=SCORE.
    trust: ""
    minScore: 1
    maxResults: 25
    # Non-public ranges allowed for relays and lists.
    privateAddresses: []
  sandbox:
    # restricted stops every Runner outside the two lists.
    mode: disabled
    # Comma-separated backends.
    allowedRunners: ""
    # Comma-separated URLs under which external servers may be. Empty: any.
    allowedEndpoints: ""
  offload:
    # Maps peers' signing keys (npub) to URLs. Peers see prompts.
    peers: {}
    # Allows sending prompts unencrypted.
    allowHttp: false
    # Models of peers that announce none.
    models: ""
    # Also uses peers that charge more than you.
    anyPrice: false
  admin:
    # Admin keys (npub). Empty disables /admin.
    keys: ""
    # Base URL that admins sign. Empty: node.endpoint.
    endpoint: ""
  runner:
    # cluster uses Runners. http, llama_cpp, vllm or openai uses one server, which the other runner values describe.
    kind: cluster
    # Allows the mock backend, for tests.
    allowMock: false
    url: http://localhost:8085
    # Model name, if the server reports none.
    model: ""
    contextWindow: 4096
    # All that the model can do, as in a Runner's model.abilities. Empty: llama_cpp is asked, and others have the usual ones.
    abilities: []
    # Per request.
    timeout: 2m
  limit:
    promptBytes: 262144
    # Output tokens per request.
    tokens: 4096
    # Concurrency per replica.
    atOnce: 4
    # Load reported in addition to running requests.
    load: 0
    # Requests per key, rateWindow and replica; 0 is unlimited.
    rate: 0
    rateWindow: 1m
  payment:
    # Requires receipts for requests that no project pays for.
    required: false
    # Maximum receipt age.
    life: 5m
    # Service that confirms settlement. Without it or `lightning.url`, no receipt pays.
    verifyUrl: ""
    # Accepts receipts without `verifyUrl`. Any caller can make one up.
    acceptUnverified: false
    verifyTimeout: 5s
    verifyAttempts: 3
    # Router fee cap.
    mostFeeSats: 1000
    # The same, relative to your share.
    mostFeeBasisPoints: 1000
    lightning:
      # REST address of your LND, which then issues invoices and confirms payments.
      url: ""
      # Secret with LND's `invoice.macaroon` and `tls.cert`.
      secretName: ""
      # BSV satoshis of a price that one Bitcoin satoshi pays. Required with `url`.
      bsvPerBtc: 0
      # New invoices per minute and replica.
      invoicesPerMinute: 600
      # How many of them one key gets.
      invoicesPerKey: 120
  http:
    mostBodyBytes: 1048576
    # Per replica.
    mostConnections: 4096
    # Keep above the proxy's (Traefik 90s, nginx 60s).
    idleTimeout: 3m
    # Shutdown accepts requests until none came for this long, up to three times as long.
    drain: 5s
    # Time to finish them afterward.
    grace: 25s
  # Database connections per replica.
  connections: 8
  service:
    port: 8088
  ingress:
    enabled: true
    # Empty: `infer.<domain>`.
    host: ""
    tls: true
    # Empty: mandala-gateway-tls.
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
  # Needed to build, release or resume.
  minimumBalanceSatoshis: 1
  # How long the balance must cover an agent's minimum pods to build or release.
  minimumRunway: 0s
  # Needed above the suspension threshold to resume.
  resumeMarginSatoshis: 1000
  # A shorter runway is BalanceLow. 0s: only alert thresholds count.
  lowRunway: 24h
  # One-time credit for new projects, at your cost.
  welcomeSatoshis: 0
  # Balance polling interval.
  pollInterval: 2s
  # Database connections per replica.
  connections: 4
  # Shown in conditions and on the 402 page; {project} is replaced.
  topUpUrl: ""
  # Additional plain text there.
  topUpText: ""

data:
  # How long removed volumes, databases and their backups can be restored.
  keepRemoved: 7d

logs:
  # How long tenants can read the logs of agents' ended containers.
  keep: 7d
  # Their compressed size, in one ConfigMap of each project: at most 900. 0 keeps none.
  kibibytesPerProject: 512

backup:
  # Cron expression, such as "0 3 * * *". Empty: no scheduled backups.
  schedule: ""
  timeZone: Etc/UTC
  # How many complete backups stay.
  keep: 3
  # Secret with a bucket's address and keys. The bucket gets every backup and every payment, encrypted.
  s3Secret: ""
  ledger:
    # When only the ledger, keys and resources are saved, if `backup.schedule` is set.
    schedule: "47 * * * *"
    keep: 24
    # Age of the last success at which MandalaLedgerBackupOverdue fires.
    alertAfterHours: 3
  # Copies the files on tenants' volumes.
  volumes: true
  # A run is stopped after this time. Tenants' volumes get half of it.
  timeoutHours: 6
  # The copy of one volume or database is given up after this time.
  volumeTimeoutMinutes: 60
  # Age of the last success at which MandalaBackupOverdue fires, and of a volume's copy at which its tenant is alerted.
  alertAfterHours: 30
  storage:
    # Must hold `keep` + 1 full backups, and `keep` more while they lack the registry.
    size: 200Gi
    className: ""
    existingClaim: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []

metrics:
  # Adds prometheus.io annotations to pods.
  annotations: true
  podMonitor:
    # Scrapes every component with the Prometheus operator.
    enabled: false
    interval: 30s
    labels: {}
  prometheusRule:
    # Installs the rules in files/alerts.yaml.
    enabled: false
    labels: {}
  dashboards:
    # ConfigMaps with Grafana dashboards.
    enabled: false
    # Added to grafana_dashboard: "1", which Grafana's sidecar selects.
    labels: {}
  serviceMonitor:
    # Scrapes only the operator, instead of its PodMonitor.
    enabled: false
    interval: 30s
    labels: {}

tracing:
  # OTLP/HTTP collector URL. Empty: no spans.
  endpoint: ""
  # 0 to 1, for traces that start here.
  sampleRatio: 1
  # Also sends the edge's request metrics there. Jaeger and Tempo take none.
  metrics: false

# For the release's namespace.
networkPolicy:
  enabled: true
  # NetworkPolicy peers allowed besides builds. Empty: all, since nodes cannot be selected portably; tokens are still required.
  registryFrom: []
  # Who may call the admission webhook, as the `from` of a NetworkPolicy. Empty allows any source, because no selector matches the API
  # server in every network.
  webhookFrom: []
  # Allowed scrapers. Empty: all namespaces except projects'.
  metricsFrom: []
