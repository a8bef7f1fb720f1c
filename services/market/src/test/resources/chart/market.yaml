name: "a.example"
region: "eu-west"
version: "0.2.0"
bridge:
  url: "https://bridge.a.example"
  serviceUrl: http://mandala-bridge.mandala-system.svc:7777
pricesFile: /etc/mandala-prices/prices.json
gpus: [nvidia.com/gpu]
announceCapacity: true
keyFile: /etc/mandala-network-key/key
bootstrapPeers: ["/dns4/peer.example/tcp/4001"]
announceAddresses: ["/dns4/a.example/tcp/4001"]
maxPeers: 50
listProviders: true
sharedProjects: ["models"]
policy:
  minPriceSatoshis: 1000000
  models: ["tiny"]
  payers: {"fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618":"acme"}
  postpaidProject: "network"
  maxJobs: 32
  maxJobsPerPayer: 4
  maxStoredJobs: 1000
  maxPromptBytes: 65536
