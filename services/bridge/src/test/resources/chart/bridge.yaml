url: "https://node.example.com"
providerKeys: []
refusedKeys: []
ownProjects: ["models","network"]
calls:
  shareBasisPoints: 1000
domain: "localhost"
domains:
  dns:
    servers:
      - 10.0.0.10:5353
    timeout: "3s"
public:
  version: "0.2.0"
  topUpUrl: ""
  inferenceUrl: "https://infer.example.com/v1"
  gpusByDefault: false
  confidential: false
  cliFolder: /opt/mandala/cli
  contact: ""
  termsUrl: ""
  privacyUrl: ""
  abuseContact: ""
  name: ""
  maxCpuMilli: 4000
  maxMemoryGi: 8
  gpuType: ""
  gpuTotal: 0
console:
  url: "http://console.localhost:8080"
  folder: /opt/mandala/console
  overrideFolder: "/tmp/console"
access:
  tokenFile: /etc/mandala-access/token
inference:
  sharedProjects: ["models"]
  gatewayUrl: http://mandala-gateway.mandala-system.svc:8088/v1
marketUrl: http://mandala-market-internal.mandala-system.svc:8081
nodeKeyFile: /etc/mandala-node-key/key
ledger:
  folder: /etc/mandala-ledger
  connections: 10
session:
  keysFile: /etc/mandala-bridge-session/keys
  length: "15m"
http:
  mostBodyBytes: 1048576
  mostHeaderBytes: 1114112
  mostConnections: 4096
  readTimeout: "20s"
  headerTime: "10s"
  trustedProxies:
    - 10.42.0.0/16
  bodyTime: "60s"
  drain: "5s"
  grace: "25s"
upload:
  folder: /tmp/uploads
  urlLife: "2h"
  mostMebibytes: 256
  atOnce: 4
  time: "2h"
  mostUnpackedMebibytes: 512
  mostFiles: 50000
exec:
  time: "1h"
  atOnce: 50
  atOnceInProject: 10
  mostMebibytes: 1024
exports:
  time: "1h"
  allowAddresses: []
  denyAddresses: ["10.40.0.0/16","10.42.0.0/16","10.43.0.0/16"]
limit:
  address:
    perSecond: 0
    burst: 2000
  handshake:
    perSecond: 0
    burst: 100
  identity:
    perSecond: 100
    burst: 500
  session:
    perSecond: 200
    burst: 1000
audit:
  keep: "400d"
project:
  mostFree: 10
  freeBalance: 10000000
  welcome: everyone
  mostUnpaid: 1000
  unpaidLifetime: "7d"
  readyTimeout: "20s"
  readableAddresses: true
  template:
    quota:
      cpu: "4"
      memory: 8Gi
      pods: 20
      storage: 20Gi
    runtimeClassName: ""
    nodeSelector: {}
    reclaimAfter: ""
    depositSatoshis: 100000
templateRepository: ""
signUp: open
payments:
  verifier: trusted-test
  playMoney: false
  prefixLife: "15m"
  most: 2100000000000000
  waitTime: "10s"
  testPayers: ["*"]
  bucketFolder: /etc/mandala-bucket
  deposits:
    interval: "1m"
    requestsPerSecond: 3
    largeSatoshis: 100000000
  main:
    arcUrl: ""
    headersUrl: ""
    indexUrl: ""
    arcTokenFile: /etc/mandala-bridge-payments/main-arc
    headersTokenFile: /etc/mandala-bridge-payments/main-headers
    indexTokenFile: /etc/mandala-bridge-payments/main-index
  test:
    arcUrl: ""
    headersUrl: ""
    indexUrl: ""
    arcTokenFile: /etc/mandala-bridge-payments/test-arc
    headersTokenFile: /etc/mandala-bridge-payments/test-headers
    indexTokenFile: /etc/mandala-bridge-payments/test-index
lightning:
  url: ""
  folder: /etc/mandala-lnd
  bsvPerBtc: 0
  invoiceLife: "15m"
wallet:
  main:
    sweepTo: ""
  test:
    sweepTo: ""
  sweepAbove: 100000
  keep: 0
  feePerKilobyte: 100
  funding: 500
  every: "1m"
