---
apiVersion: "apps/v1"
kind: "ControllerRevision"
metadata:
  annotations:
    mandala.network/release: "rfa35bfd0"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
  name: "hello-rfa35bfd0"
  namespace: "mandala-project-demo"
data:
  image: "ghcr.io/example/hello:1.2"
  ports:
  - 8080
  resources:
    cpu: "100m"
    memory: "128Mi"
    gpu: 0
revision: 1
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
  name: "hello"
  namespace: "mandala-project-demo"
spec:
  progressDeadlineSeconds: 300
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/agent: "hello"
      mandala.network/component: "agent"
  strategy:
    rollingUpdate:
      maxSurge: "25%"
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/agent: "hello"
        mandala.network/component: "agent"
        mandala.network/project: "demo"
        mandala.network/release: "rfa35bfd0"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  mandala.network/agent: "hello"
                  mandala.network/component: "agent"
              matchLabelKeys:
              - "pod-template-hash"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "MANDALA_AGENT"
          value: "hello"
        - name: "MANDALA_PROJECT"
          value: "demo"
        - name: "MANDALA_TRUSTED_PROXIES"
          value: "10.42.0.0/16"
        - name: "MANDALA_URL"
          value: "https://hello.demo.example.org/"
        - name: "PORT"
          value: "8080"
        - name: "RAILWAY_PUBLIC_DOMAIN"
          value: "hello.demo.example.org"
        - name: "RENDER_EXTERNAL_HOSTNAME"
          value: "hello.demo.example.org"
        - name: "RENDER_EXTERNAL_URL"
          value: "https://hello.demo.example.org"
        image: "ghcr.io/example/hello:1.2"
        imagePullPolicy: "Always"
        lifecycle:
          preStop:
            exec:
              command:
              - "/.mandala/init"
              - "stop"
              - "5"
        name: "agent"
        ports:
        - containerPort: 8080
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: 8080
          timeoutSeconds: 5
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
        startupProbe:
          failureThreshold: 300
          periodSeconds: 1
          tcpSocket:
            port: 8080
          timeoutSeconds: 5
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/.mandala"
          name: "mandala-init"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "agent"
      terminationGracePeriodSeconds: 35
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            mandala.network/agent: "hello"
            mandala.network/component: "agent"
        matchLabelKeys:
        - "pod-template-hash"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - emptyDir:
          sizeLimit: "1Gi"
        name: "tmp"
      - emptyDir:
          sizeLimit: "16Mi"
        name: "mandala-init"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
    mandala.network/activity: "true"
    mandala.network/ready-by-port: "true"
  name: "hello"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "http"
    port: 80
    protocol: "TCP"
    targetPort: 8080
  - name: "port-8080"
    port: 8080
    protocol: "TCP"
    targetPort: 8080
  selector:
    mandala.network/agent: "hello"
    mandala.network/component: "agent"
  type: "ClusterIP"
---
apiVersion: "coordination.k8s.io/v1"
kind: "Lease"
metadata:
  annotations:
    mandala.network/hosts: "hello.demo.example.org hello.example.com"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
    mandala.network/activity: "true"
  name: "hello"
  namespace: "mandala-project-demo"
spec:
  leaseDurationSeconds: 600
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
  name: "hello-door"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "http"
    port: 80
    protocol: "TCP"
    targetPort: 80
  type: "ClusterIP"
---
apiVersion: "discovery.k8s.io/v1"
kind: "EndpointSlice"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
    kubernetes.io/service-name: "hello-door"
    endpointslice.kubernetes.io/managed-by: "mandala-operator"
  name: "hello-door"
  namespace: "mandala-project-demo"
addressType: "IPv4"
endpoints:
- addresses:
  - "10.43.0.30"
  conditions:
    ready: true
ports:
- name: "http"
  port: 80
  protocol: "TCP"
---
apiVersion: "networking.k8s.io/v1"
kind: "Ingress"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/agent: "hello"
    mandala.network/project: "demo"
  name: "hello"
  namespace: "mandala-project-demo"
spec:
  rules:
  - host: "hello.demo.example.org"
    http:
      paths:
      - backend:
          service:
            name: "hello-door"
            port:
              name: "http"
        path: "/"
        pathType: "Prefix"
  - host: "hello.example.com"
    http:
      paths:
      - backend:
          service:
            name: "hello-door"
            port:
              name: "http"
        path: "/"
        pathType: "Prefix"
  tls:
  - hosts:
    - "hello.demo.example.org"
  - hosts:
    - "hello.example.com"
