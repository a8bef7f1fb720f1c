---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/runner: "tiny"
  name: "runner-tiny"
  namespace: "mandala-project-demo"
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala-system"
      podSelector:
        matchLabels:
          app: "gateway"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "mandala-system"
      podSelector:
        matchLabels:
          app: "operator"
    ports:
    - port: 8080
      protocol: "TCP"
  podSelector:
    matchLabels:
      mandala.network/component: "runner"
      mandala.network/runner: "tiny"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    mandala.network/image: "registry/demo/runner_images/image@sha256:b"
    mandala.network/image-origin: "88f3cc72c10c975006ddd35a550440ac"
    mandala.network/model-bytes: "5368709120"
    mandala.network/release: "rbd1fd85d25"
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/runner: "tiny"
  name: "runner-tiny"
  namespace: "mandala-project-demo"
spec:
  progressDeadlineSeconds: 814
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      mandala.network/component: "runner"
      mandala.network/runner: "tiny"
  strategy:
    rollingUpdate:
      maxSurge: "25%"
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/component: "runner"
        mandala.network/project: "demo"
        mandala.network/runner: "tiny"
        mandala.network/sandbox: "restricted"
        mandala.network/release: "rbd1fd85d25"
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "RUNNER_BACKEND"
          value: "llama_cpp"
        - name: "RUNNER_MODEL_ID"
          value: "tiny"
        - name: "RUNNER_MODEL_FILE"
          value: "/models/model.gguf"
        - name: "RUNNER_MODEL_SHA256"
        - name: "RUNNER_CONTEXT_WINDOW"
        - name: "RUNNER_MAX_CONCURRENT"
          value: "4"
        - name: "RUNNER_MAX_QUEUED"
          value: "100"
        - name: "RUNNER_TIMEOUT_SECONDS"
          value: "120"
        - name: "RUNNER_GPUS"
          value: "0"
        - name: "RUNNER_PORT"
          value: "8080"
        image: "registry/demo/runner_images/image@sha256:b"
        imagePullPolicy: "IfNotPresent"
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/health"
            port: "http"
          periodSeconds: 10
          timeoutSeconds: 10
        name: "runner"
        ports:
        - containerPort: 8080
          name: "http"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: "/health"
            port: "http"
          periodSeconds: 2
          timeoutSeconds: 10
        resources:
          limits:
            memory: "2Gi"
          requests:
            cpu: "1"
            memory: "2Gi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 203
          httpGet:
            path: "/health"
            port: "http"
          periodSeconds: 2
          timeoutSeconds: 10
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "agent"
      terminationGracePeriodSeconds: 126
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            mandala.network/component: "runner"
            mandala.network/runner: "tiny"
        matchLabelKeys:
        - "pod-template-hash"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - emptyDir:
          sizeLimit: "256Mi"
        name: "tmp"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/project: "demo"
    mandala.network/runner: "tiny"
  name: "runner-tiny"
  namespace: "mandala-project-demo"
spec:
  ports:
  - name: "http"
    port: 8080
    protocol: "TCP"
    targetPort: 8080
  selector:
    mandala.network/component: "runner"
    mandala.network/runner: "tiny"
  type: "ClusterIP"
