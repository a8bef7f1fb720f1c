# The chart on every server. "mandala server up" adds k3s/server-values.yaml or server-built-in-values.yaml, the domain, the ACME account and
# Mandala's images; the provider's values come on top.
# On one node, an upgrade must evict no agent, and second replicas would protect from little.
preemptionPolicy: Never
operator:
  replicas: 1
  resources: {requests: {cpu: 100m, memory: 192Mi}}
activator:
  replicas: 1
  resources: {requests: {cpu: 25m, memory: 64Mi}}
# Requests near what each uses there, so that tenants fit on two cores and 4 GB. The limits stay. A benchmark reads these, one line each.
ledger:
  database: {cacheBytes: 33554432, resources: {requests: {cpu: 50m, memory: 160Mi}}}
ingress:
  className: traefik
  namespace: kube-system
  inherit: true
  annotations:
    traefik.ingress.kubernetes.io/router.entrypoints: websecure
    traefik.ingress.kubernetes.io/router.tls.certresolver: acme
tls:
  acme:
    enabled: true
billing:
  resources: {requests: {cpu: 25m, memory: 112Mi}}
bridge:
  replicas: 1
  resources: {requests: {cpu: 50m, memory: 160Mi}}
gateway:
  enabled: true
  replicas: 1
  resources: {requests: {cpu: 50m, memory: 128Mi}}
