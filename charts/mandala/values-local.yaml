# The local cluster: addresses that its parts agree on (cluster/), no TLS, everything on one node.
# `./mandala up` adds the references of the images that it built, the host's trust bundle and its package mirrors.
domain: localhost
# On one small node, an upgrade shall evict no agent.
preemptionPolicy: Never
url:
  scheme: http
  port: 8080
images:
  registry: 10.43.0.20:5000/mandala/registry:debian
  node: 10.43.0.20:5000/mandala/node:22
  python: 10.43.0.20:5000/mandala/python:1
  # cluster/provide-images.sh makes them when they are first wanted.
  languages:
    node-18: 10.43.0.20:5000/mandala/node:18
    node-20: 10.43.0.20:5000/mandala/node:20
    node-22: 10.43.0.20:5000/mandala/node:22
    node-24: 10.43.0.20:5000/mandala/node:24
    node-25: 10.43.0.20:5000/mandala/node:25
    node-26: 10.43.0.20:5000/mandala/node:26
    python-3.9: 10.43.0.20:5000/mandala/python:3.9
    python-3.10: 10.43.0.20:5000/mandala/python:3.10
    python-3.11: 10.43.0.20:5000/mandala/python:3.11
    python-3.12: 10.43.0.20:5000/mandala/python:3.12
    python-3.13: 10.43.0.20:5000/mandala/python:3.13
    python-3.14: 10.43.0.20:5000/mandala/python:3.14
    python-3.15: 10.43.0.20:5000/mandala/python:3.15
    go-1.26: 10.43.0.20:5000/mandala/go:1.26
    rust-1.94: 10.43.0.20:5000/mandala/rust:1.94
    ruby-3.2: 10.43.0.20:5000/mandala/ruby:3.2
    ruby-3.3: 10.43.0.20:5000/mandala/ruby:3.3
    ruby-3.4: 10.43.0.20:5000/mandala/ruby:3.4
    ruby-4.0: 10.43.0.20:5000/mandala/ruby:4.0
    java-17: 10.43.0.20:5000/mandala/java:17
    java-21: 10.43.0.20:5000/mandala/java:21
    java-25: 10.43.0.20:5000/mandala/java:25
    php-8.5: 10.43.0.20:5000/mandala/php:8.5
    dotnet-10: 10.43.0.20:5000/mandala/dotnet:10
  tools:
    node-18: 10.43.0.20:5000/mandala/node:18-build
    node-20: 10.43.0.20:5000/mandala/node:20-build
    node-22: 10.43.0.20:5000/mandala/node:22-build
    node-24: 10.43.0.20:5000/mandala/node:24-build
    node-25: 10.43.0.20:5000/mandala/node:25-build
    node-26: 10.43.0.20:5000/mandala/node:26-build
    python-3.9: 10.43.0.20:5000/mandala/python:3.9-build
    python-3.10: 10.43.0.20:5000/mandala/python:3.10-build
    python-3.11: 10.43.0.20:5000/mandala/python:3.11-build
    python-3.12: 10.43.0.20:5000/mandala/python:3.12-build
    python-3.13: 10.43.0.20:5000/mandala/python:3.13-build
    python-3.14: 10.43.0.20:5000/mandala/python:3.14-build
    python-3.15: 10.43.0.20:5000/mandala/python:3.15-build
    go-1.26: 10.43.0.20:5000/mandala/go:1.26-build
    rust-1.94: 10.43.0.20:5000/mandala/rust:1.94-build
    ruby-3.2: 10.43.0.20:5000/mandala/ruby:3.2-build
    ruby-3.3: 10.43.0.20:5000/mandala/ruby:3.3-build
    ruby-3.4: 10.43.0.20:5000/mandala/ruby:3.4-build
    ruby-4.0: 10.43.0.20:5000/mandala/ruby:4.0-build
    java-17: 10.43.0.20:5000/mandala/java:17-build
    java-21: 10.43.0.20:5000/mandala/java:21-build
    java-25: 10.43.0.20:5000/mandala/java:25-build
    php-8.5: 10.43.0.20:5000/mandala/php:8.5-build
    dotnet-10: 10.43.0.20:5000/mandala/dotnet:10-build
  mysql: 10.43.0.20:5000/mandala/mysql:9
  mongo: 10.43.0.20:5000/mandala/mongo:8
  redis: 10.43.0.20:5000/mandala/redis:8
  postgres:
    "18": 10.43.0.20:5000/mandala/postgres:18
  frontend: 10.43.0.20:5000/mandala/nginx:1
  buildah: 10.43.0.20:5000/mandala/buildah:1
build:
  sharedCacheProject: demo
  dockerfile:
    enabled: true
ingress:
  className: traefik
  namespace: kube-system
  ports: [] # the registry is not behind it
# Nobody answers at this address but an ACME server of a test (tests/src/test/resources/e2e/internet.yaml).
tls:
  acme:
    enabled: true
    server: https://pebble.mandala-acme.svc:14000/dir
    caFile: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    selfCheckUrl: http://10.40.0.2:8080
registry:
  host: 10.43.0.20:5000
  insecure: true
  realm: http://10.43.0.21:8082/token
  clusterIP: 10.43.0.20
  # Its pause would fail the tests that run at that hour.
  garbageCollection:
    schedule: ""
  resources:
    requests: {cpu: 50m}
  storage:
    size: 20Gi
  ingress:
    enabled: false
token:
  clusterIP: 10.43.0.21
operator:
  # As on a server, second replicas would only cost memory and time. Tests that need them add them.
  replicas: 1
  # The built-in Kubernetes offers six cores on a machine with two. So this is a tenth of a core while all tenants are busy.
  resources: {requests: {cpu: 300m}}
# A developer's disk is shared with other work.
diskLimits:
  keepFreePercent: 1
activator:
  replicas: 1
ledger:
  database:
    cacheBytes: 33554432
    resources:
      requests: {cpu: 50m, memory: 192Mi}
      limits: {memory: 384Mi}
    storage:
      size: 2Gi
backup:
  storage:
    size: 20Gi
# Windows so short that one can watch; Prometheus looks every ten seconds here.
billing:
  prometheus:
    url: http://prometheus.monitoring.svc:9090
  window: 30s
  staleness: 25s
  delay: 5s
  interval: 2s
# Straight through its Service, to which localhost:7777 is forwarded: payments in headers are larger than most proxies like.
bridge:
  replicas: 1
  url: http://localhost:7777
  project:
    welcome: everyone
  # All callers come from one address here.
  limit:
    address: {perSecond: 0}
    handshake: {perSecond: 0}
  payments:
    verifier: trusted-test
  service:
    clusterIP: 10.43.0.22
  ingress:
    enabled: false
console:
  host: console.localhost
  overrideFolder: /tmp/console
inference:
  sharedProjects: [models]
  allowMock: true
# Anybody may try it here, and pays nothing unless router.projects names the key.
gateway:
  enabled: true
  replicas: 1
  resources:
    requests: {cpu: 50m}
  router:
    anybody: true
  ingress:
    tls: false
funding:
  welcomeSatoshis: 10000000
network:
  deniedCidrs: [10.40.0.0/16, 10.42.0.0/16, 10.43.0.0/16]
  # With enabled=true, the host dials the node's address. Anybody may offer, on the welcome credit of the project "network".
  name: local
  announceAddresses: [/ip4/10.40.0.2/tcp/30401]
  service: {type: NodePort, nodePort: 30401}
  policy:
    postpaidProject: network
# networkPolicy.registryFrom stays empty: the command line on the host comes in through the node, and a network sees that as "from
# anywhere". Tenants' agents are kept from the registry by the policies of their own namespaces, and everybody needs a token.
