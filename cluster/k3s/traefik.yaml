# Values for the Traefik of K3s. Its chart renames values between versions, so most settings are Traefik's own flags, as in addons/traefik.yaml.
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata: {name: traefik, namespace: kube-system}
spec:
  valuesContent: |
    # "mandala server up" overwrites this. Put your own values into spec.valuesSecrets.
    deployment:
      podAnnotations: {mandala.network/settings: "@DIGEST@"}
      additionalVolumes: [{name: acme, hostPath: {path: "@STATE@/acme", type: Directory}}]
    additionalVolumeMounts: [{name: acme, mountPath: /acme}]
    # The domain leads to this node, and the certificates are on it. Two pods must not write them at once.
    nodeSelector: {kubernetes.io/hostname: "@NODE@"}
    updateStrategy: {rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}
    # Keeps the visitors' addresses.
    service: {spec: {externalTrafficPolicy: Local}}
    resources: {requests: {cpu: 100m}}
    providers: {kubernetesIngress: {allowEmptyServices: true}}
    additionalArguments:
    - --providers.providersThrottleDuration=250ms
    - --metrics.prometheus.buckets=1
    - --entryPoints.web.http.redirections.entryPoint.to=:443
    - --entryPoints.web.allowACMEByPass=true
    - --entryPoints.websecure.transport.respondingTimeouts.readTimeout=15m
    - --certificatesResolvers.acme.acme.caServer=@ACME_DIRECTORY@
    - --certificatesResolvers.acme.acme.email=@EMAIL@
    - --certificatesResolvers.acme.acme.storage=/acme/acme.json
    - --certificatesResolvers.acme.acme.keyType=EC256
    - --certificatesResolvers.acme.acme.tlsChallenge=true
    - --log.noColor=true
    - --accessLog.format=json
    - --accessLog.fields.defaultMode=drop
    - --accessLog.fields.names.StartUTC=keep
    - --accessLog.fields.names.RequestHost=keep
    - --accessLog.fields.names.ServiceName=keep
    - --accessLog.fields.names.DownstreamStatus=keep
