# On top of server-values.yaml, for a server with the built-in Kubernetes.
images:
  # Made on the server, so that Mandala itself pulls nothing. All other images are the chart's public ones.
  registry: 10.43.0.20:5000/mandala/registry:debian
  mysql: 10.43.0.20:5000/mandala/mysql:9
  node: 10.43.0.20:5000/mandala/node:1
# The built-in Kubernetes offers six cores on a machine with two. So this is a tenth of a core while all tenants are busy.
operator:
  resources: {requests: {cpu: 300m}}
ingress:
  ports: [] # the registry is not behind it
tls:
  acme:
    selfCheckUrl: http://10.40.0.2:8080
# Only this machine reaches these addresses.
registry:
  host: 10.43.0.20:5000
  insecure: true
  realm: http://10.43.0.21:8082/token
  clusterIP: 10.43.0.20
  ingress:
    enabled: false
token:
  clusterIP: 10.43.0.21
billing:
  prometheus:
    url: http://prometheus.monitoring.svc:9090
bridge:
  service:
    clusterIP: 10.43.0.22
  http:
    trustedProxies: [10.40.0.2/32, 10.42.0.1/32] # the node's addresses, which Traefik uses
