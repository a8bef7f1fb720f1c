# On top of ../server-values.yaml, for a server with K3s. "mandala server up" also keeps Mandala's own pods on this node.
# The registry has the chart's name, registry.DOMAIN, and a public certificate, so every node can pull from it without any setting.
tls:
  acme:
    selfCheckUrl: http://traefik.kube-system.svc
prometheus:
  enabled: true
