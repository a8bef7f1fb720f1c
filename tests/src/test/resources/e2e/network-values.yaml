# What the test installation has beyond ./mandala up. The payer's key is in OpenNetworkIT.
operator:
  replicas: 2
bridge:
  replicas: 2
network:
  enabled: true
  policy:
    payers:
      fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618: t-prepaid
# DockerfileIT fills it, and the ledger's commits wait for the same disk.
build:
  dockerfile:
    diskBytes: 1610612736
# DockerfileIT builds on what cluster/public-images.sh stores.
images:
  mirror: 10.43.0.20:5000/mandala/public
