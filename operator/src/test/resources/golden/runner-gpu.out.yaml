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
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    mandala.network/image: "registry/demo/runner_images/image@sha256:b"
    mandala.network/image-origin: "3c1f753cc77b7cff7f762bff7e8a7f60"
    mandala.network/model-bytes: "5368709120"
    mandala.network/release: "r7a8b827254"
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
      maxSurge: 0
      maxUnavailable: 1
    type: "RollingUpdate"
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/component: "runner"
        mandala.network/project: "demo"
        mandala.network/runner: "tiny"
        mandala.network/release: "r7a8b827254"
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: "nvidia.com/gpu.memory"
                operator: "Gt"
                values:
                - "22609"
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
          value: "8"
        - name: "RUNNER_MAX_QUEUED"
          value: "100"
        - name: "RUNNER_TIMEOUT_SECONDS"
          value: "30"
        - name: "RUNNER_GPUS"
          value: "2"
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
            memory: "8Gi"
            cpu: "4"
            nvidia.com/gpu: "2"
          requests:
            cpu: "1"
            memory: "2Gi"
            nvidia.com/gpu: "2"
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
      runtimeClassName: "nvidia"
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "agent"
      terminationGracePeriodSeconds: 36
      tolerations:
      - effect: "NoSchedule"
        key: "nvidia.com/gpu"
        operator: "Exists"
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
