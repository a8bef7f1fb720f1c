---
apiVersion: "apps/v1"
kind: "ControllerRevision"
metadata:
  annotations:
    mandala.network/bundle: "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
    mandala.network/release: "s3ecbd5d087"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/spore: "billing"
  name: "billing-s3ecbd5d087"
  namespace: "mandala-project-demo"
data:
  bundle:
    digest: "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
    image: "registry/demo/spore_bundles/image@sha256:2222222222222222222222222222222222222222222222222222222222222222"
    signer: "wIeB6XfiABunQhwv6ZRmAs3d2UJg0u/qP8asD7S+IIY="
    name: "billing"
    version: "v2.0.0-rc.1"
    createdAt: "2026-01-01T00:00:00.5+02:00"
    command: "billing service"
    args:
    - "$(PORT)"
    - "$HOME"
    - "a b"
    env:
      E.x-1: ""
      PORT: "1"
      PRICE: "$$5"
    cpuMilli: 200
    memoryMb: 64
    p99BudgetMs: 300
    lsmProfile: "demo"
    readOnlyFs: false
  port: 9000
  cpuMilli: 200
  memoryMb: 64
  envFrom:
  - secretRef:
      name: "keys"
  - configMapRef:
      name: "settings"
  startupSeconds: 20
  profile: "apparmor/mandala-demo"
revision: 1
---
apiVersion: "apps/v1"
kind: "ControllerRevision"
metadata:
  annotations:
    mandala.network/bundle: "1111111111111111111111111111111111111111111111111111111111111111"
    mandala.network/release: "sd785299ea0"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/spore: "billing"
  name: "billing-sd785299ea0"
  namespace: "mandala-project-demo"
data:
  bundle:
    digest: "1111111111111111111111111111111111111111111111111111111111111111"
    image: "registry/demo/spore_bundles/image@sha256:1111111111111111111111111111111111111111111111111111111111111111"
    signer: "wIeB6XfiABunQhwv6ZRmAs3d2UJg0u/qP8asD7S+IIY="
    name: "billing"
    version: "v1.0.0"
    createdAt: "2026-01-01T00:00:00Z"
    command: "billing"
    args:
    - "-a"
    env:
      A: "b"
    cpuMilli: 0
    memoryMb: 0
    p99BudgetMs: 0
    lsmProfile: ""
    readOnlyFs: true
  port: 8080
  cpuMilli: 1000
  memoryMb: 512
  envFrom: []
  startupSeconds: 6
  profile: ""
revision: 1
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    mandala.network/launched-at: "2026-03-01T12:00:00Z"
    mandala.network/release: "s3ecbd5d087"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/spore: "billing"
    mandala.network/colour: "green"
  name: "billing-green"
  namespace: "mandala-project-demo"
spec:
  progressDeadlineSeconds: 301
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/colour: "green"
      mandala.network/spore: "billing"
  strategy:
    rollingUpdate:
      maxSurge: "25%"
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/colour: "green"
        mandala.network/component: "spore"
        mandala.network/project: "demo"
        mandala.network/release: "s3ecbd5d087"
        mandala.network/spore: "billing"
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - "/app/billing service"
        - "$$(PORT)"
        - "$$HOME"
        - "a b"
        env:
        - name: "E.x-1"
        - name: "PRICE"
          value: "$$$$5"
        - name: "PORT"
          value: "9000"
        envFrom:
        - secretRef:
            name: "keys"
        - configMapRef:
            name: "settings"
        image: "registry/demo/spore_bundles/image@sha256:2222222222222222222222222222222222222222222222222222222222222222"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health"
            port: 9000
          periodSeconds: 5
          timeoutSeconds: 5
        name: "spore"
        ports:
        - containerPort: 9000
          name: "http"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: "/health"
            port: 9000
          periodSeconds: 1
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "200m"
            memory: "64Mi"
          requests:
            cpu: "200m"
            memory: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          appArmorProfile:
            localhostProfile: "mandala-demo"
            type: "Localhost"
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: false
        startupProbe:
          failureThreshold: 20
          httpGet:
            path: "/health"
            port: 9000
          periodSeconds: 1
          timeoutSeconds: 5
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        workingDir: "/app"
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
            mandala.network/colour: "green"
            mandala.network/spore: "billing"
        matchLabelKeys:
        - "pod-template-hash"
        maxSkew: 1
        minDomains: 3
        nodeTaintsPolicy: "Honor"
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "DoNotSchedule"
      volumes:
      - emptyDir:
          sizeLimit: "256Mi"
        name: "tmp"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    mandala.network/launched-at: "2026-03-01T12:00:00Z"
    mandala.network/release: "sd785299ea0"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/spore: "billing"
    mandala.network/colour: "blue"
  name: "billing-blue"
  namespace: "mandala-project-demo"
spec:
  progressDeadlineSeconds: 301
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/colour: "blue"
      mandala.network/spore: "billing"
  strategy:
    rollingUpdate:
      maxSurge: "25%"
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/colour: "blue"
        mandala.network/component: "spore"
        mandala.network/project: "demo"
        mandala.network/release: "sd785299ea0"
        mandala.network/spore: "billing"
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - "/app/billing"
        - "-a"
        env:
        - name: "A"
          value: "b"
        - name: "PORT"
          value: "8080"
        image: "registry/demo/spore_bundles/image@sha256:1111111111111111111111111111111111111111111111111111111111111111"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health"
            port: 8080
          periodSeconds: 5
          timeoutSeconds: 5
        name: "spore"
        ports:
        - containerPort: 8080
          name: "http"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: "/health"
            port: 8080
          periodSeconds: 1
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "1000m"
            memory: "512Mi"
          requests:
            cpu: "1000m"
            memory: "512Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 6
          httpGet:
            path: "/health"
            port: 8080
          periodSeconds: 1
          timeoutSeconds: 5
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
        workingDir: "/app"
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
            mandala.network/colour: "blue"
            mandala.network/spore: "billing"
        matchLabelKeys:
        - "pod-template-hash"
        maxSkew: 1
        minDomains: 3
        nodeTaintsPolicy: "Honor"
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "DoNotSchedule"
      volumes:
      - emptyDir:
          sizeLimit: "256Mi"
        name: "tmp"
---
apiVersion: "v1"
kind: "Service"
metadata:
  annotations:
    mandala.network/switched-at: "2026-03-01T12:00:06Z"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/spore: "billing"
  name: "billing"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "http"
    port: 80
    protocol: "TCP"
    targetPort: 9000
  selector:
    mandala.network/colour: "green"
    mandala.network/spore: "billing"
  type: "ClusterIP"
---
apiVersion: "autoscaling/v2"
kind: "HorizontalPodAutoscaler"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/spore: "billing"
  name: "billing"
  namespace: "mandala-project-demo"
spec:
  maxReplicas: 4
  metrics:
  - resource:
      name: "cpu"
      target:
        averageUtilization: 80
        type: "Utilization"
    type: "Resource"
  minReplicas: 1
  scaleTargetRef:
    apiVersion: "apps/v1"
    kind: "Deployment"
    name: "billing-green"
