# The way in: Ingress and Gateway API on ports 8080 and 8443 of the node. addons.sh and server-cluster.sh read the marks in comments.
apiVersion: v1
kind: ServiceAccount
metadata: {name: traefik, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: traefik}
rules:
- {apiGroups: [""], resources: [services, secrets, nodes, configmaps, namespaces], verbs: [get, list, watch]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
- {apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses], verbs: [get, list, watch]}
- {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}
- {apiGroups: [gateway.networking.k8s.io], resources: ["*"], verbs: [get, list, watch, update, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: traefik}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: traefik}
subjects: [{kind: ServiceAccount, name: traefik, namespace: kube-system}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: traefik, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
spec: {controller: traefik.io/ingress-controller}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: traefik, namespace: kube-system}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: traefik}}
  template:
    metadata: {labels: {app: traefik}, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9111"}}
    spec:
      serviceAccountName: traefik
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/hostname: local}
      hostNetwork: true # one node
      dnsPolicy: ClusterFirstWithHostNet # one node
      containers:
      - name: traefik
        image: mandala.local/traefik:1
        imagePullPolicy: Never
        resources: {requests: {cpu: 100m}} # without a share of its own it starves beside busy pods
        #workers ports: [{containerPort: 8080, hostPort: 8080}, {containerPort: 8443, hostPort: 8443}]
        args:
        - --entryPoints.web.address=0.0.0.0:8080
        - --entryPoints.websecure.address=0.0.0.0:8443
        - --entryPoints.websecure.http.tls=true
        - --entryPoints.traefik.address=127.0.0.1:9110 # one node
        #workers - --entryPoints.traefik.address=0.0.0.0:9110
        - --providers.providersThrottleDuration=250ms # a new route works at once, not after two seconds
        - --providers.kubernetesIngress=true
        - --providers.kubernetesIngress.allowEmptyServices=true # 503 while no pod is ready, and not 404
        - --providers.kubernetesIngress.ingressEndpoint.ip=127.0.0.1 # development
        #server - --providers.kubernetesIngress.ingressEndpoint.ip=@ADDRESS@
        - --providers.kubernetesGateway=true
        - --providers.kubernetesGateway.statusAddress.ip=127.0.0.1
        - --entryPoints.metrics.address=0.0.0.0:9111 # requests, for "mandala agent metrics"
        - --metrics.prometheus.entryPoint=metrics
        - --metrics.prometheus.addEntryPointsLabels=false
        - --metrics.prometheus.buckets=1
        - --ping=true
        - --global.checkNewVersion=false
        - --global.sendAnonymousUsage=false
        #server - --entryPoints.web.http.redirections.entryPoint.to=:443
        #server - --entryPoints.web.allowACMEByPass=true # the operator answers the challenges of custom domains
        #server - --entryPoints.websecure.transport.respondingTimeouts.readTimeout=15m # for uploads
        #server - --certificatesResolvers.acme.acme.caServer=@ACME_DIRECTORY@
        #server - --certificatesResolvers.acme.acme.email=@EMAIL@
        #server - --certificatesResolvers.acme.acme.storage=/acme/acme.json
        #server - --certificatesResolvers.acme.acme.keyType=EC256
        #server - --certificatesResolvers.acme.acme.tlsChallenge=true
        #server - --log.noColor=true
        #server - --accessLog.format=json
        #server - --accessLog.fields.defaultMode=drop # paths and queries may hold secrets
        #server - --accessLog.fields.names.StartUTC=keep
        #server - --accessLog.fields.names.RequestHost=keep
        #server - --accessLog.fields.names.ServiceName=keep
        #server - --accessLog.fields.names.DownstreamStatus=keep
        #server env: [{name: SSL_CERT_FILE, value: /acme/roots.pem}]
        readinessProbe: {httpGet: {path: /ping, port: 9110, host: 127.0.0.1}, periodSeconds: 1, timeoutSeconds: 10} # one node
        #workers readinessProbe: {httpGet: {path: /ping, port: 9110}, periodSeconds: 1, timeoutSeconds: 10}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
        #server - {name: acme, mountPath: /acme}
      volumes:
      - {name: tmp, emptyDir: {}}
      #server - {name: acme, hostPath: {path: "@STATE@/acme", type: Directory}}
