# The chart on K3s in Docker. The command line adds the addresses and Mandala's images; all other images are the chart's public ones.
operator:
  replicas: 1
activator:
  replicas: 1
ingress:
  className: traefik
  inherit: true
# Fixed addresses in K3s' range for Services. The node trusts this registry without TLS.
registry:
  realm: http://10.43.0.21:8082/token
  clusterIP: 10.43.0.20
  ingress:
    enabled: false
token:
  clusterIP: 10.43.0.21
prometheus:
  enabled: true
  scrapeInterval: 10s
billing:
  window: 30s
  staleness: 25s
  delay: 5s
  interval: 2s
funding:
  welcomeSatoshis: 10000000
bridge:
  replicas: 1
  project:
    welcome: everyone
  ingress:
    tls: false
gateway:
  replicas: 1
  ingress:
    tls: false
