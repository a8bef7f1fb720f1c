# What domains need of the internet: a name server for names below test, at the address where the cluster's own one looks for it,
# and an ACME server that has the certificate which the operator of the local cluster trusts.
apiVersion: v1
kind: Namespace
metadata: {name: mandala-acme}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: internet, namespace: mandala-acme}
data:
  pebble.json: |
    {"pebble": {
      "listenAddress": "0.0.0.0:14000", "managementListenAddress": "0.0.0.0:15000",
      "certificate": "/etc/acme-server/tls.crt", "privateKey": "/etc/acme-server/tls.key",
      "httpPort": 8080, "tlsPort": 8443, "keyAlgorithm": "ecdsa", "retryAfter": {"authz": 1, "order": 1},
      "profiles": {"default": {"description": "90 days", "validityPeriod": 7776000}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: internet, namespace: mandala-acme}
spec:
  selector: {matchLabels: {app: internet}}
  template:
    metadata: {labels: {app: internet}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      containers:
      - name: names
        image: 10.43.0.20:5000/mandala/pebble:2
        command: [pebble-challtestsrv, -dnsserver, ":8053", -management, ":8055", -defaultIPv4, 10.40.0.2, -defaultIPv6, "",
          -http01, "", -https01, "", -tlsalpn01, "", -doh, ""]
        startupProbe: {tcpSocket: {port: 8055}, periodSeconds: 1, failureThreshold: 300}
        resources: {requests: {cpu: 20m}} # without a share of its own it starves beside busy pods
      - name: acme
        image: 10.43.0.20:5000/mandala/pebble:2
        command: [pebble, -config, /etc/pebble/pebble.json, -dnsserver, "127.0.0.1:8053"]
        # It refuses every fifth message, as real ones do now and then.
        env: [{name: PEBBLE_VA_NOSLEEP, value: "1"}, {name: PEBBLE_WFE_NONCEREJECT, value: "20"}]
        startupProbe: {tcpSocket: {port: 14000}, periodSeconds: 1, failureThreshold: 300}
        resources: {requests: {cpu: 30m}}
        volumeMounts:
        - {name: config, mountPath: /etc/pebble}
        - {name: certificate, mountPath: /etc/acme-server}
      volumes:
      - {name: config, configMap: {name: internet}}
      - {name: certificate, secret: {secretName: acme-server}}
---
apiVersion: v1
kind: Service
metadata: {name: names, namespace: mandala-acme}
spec:
  clusterIP: 10.43.0.30
  selector: {app: internet}
  ports:
  - {name: dns, port: 53, targetPort: 8053, protocol: UDP}
  - {name: dns-tcp, port: 53, targetPort: 8053, protocol: TCP}
  - {name: management, port: 8055}
---
apiVersion: v1
kind: Service
metadata: {name: pebble, namespace: mandala-acme}
spec:
  selector: {app: internet}
  ports:
  - {name: acme, port: 14000}
  - {name: management, port: 15000}
