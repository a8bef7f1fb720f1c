---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/managed-by: "mandala"
    mandala.network/job: "sum"
    mandala.network/project: "demo"
  name: "sum-program"
  namespace: "mandala-project-demo"
spec:
  backoffLimit: 2
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: "mandala"
        mandala.network/component: "program"
        mandala.network/job: "sum"
        mandala.network/project: "demo"
        mandala.network/sandbox: "restricted"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "--fast"
        env:
        - name: "MANDALA_INPUT"
          value: "/job/input/prompt"
        - name: "MANDALA_OUTPUT"
          value: "/job/output/answer"
        - name: "STYLE"
          value: "short"
        image: "registry/demo/sum:1"
        imagePullPolicy: "Always"
        name: "program"
        resources:
          limits:
            memory: "1Gi"
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: "1Gi"
            nvidia.com/gpu: "1"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/job/input"
          name: "input"
          readOnly: true
        - mountPath: "/job/output"
          name: "output"
      - command:
        - "/opt/java/bin/java"
        - "-XX:+UseSerialGC"
        - "-XX:-UsePerfData"
        - "-Xmx16m"
        - "--module"
        - "jdk.httpserver"
        - "--bind-address"
        - "0.0.0.0"
        - "--port"
        - "8080"
        - "--directory"
        - "/job/output"
        - "--output"
        - "none"
        image: "registry/mandala/builder:1"
        imagePullPolicy: "IfNotPresent"
        name: "output"
        ports:
        - containerPort: 8080
          protocol: "TCP"
        readinessProbe:
          periodSeconds: 1
          tcpSocket:
            port: 8080
          timeoutSeconds: 5
        resources:
          limits:
            memory: "128Mi"
          requests:
            cpu: "10m"
            memory: "64Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/job/output"
          name: "output"
          readOnly: true
      enableServiceLinks: false
      restartPolicy: "Never"
      runtimeClassName: "nvidia"
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "agent"
      tolerations:
      - effect: "NoSchedule"
        key: "nvidia.com/gpu"
        operator: "Exists"
      volumes:
      - name: "input"
        secret:
          items:
          - key: "prompt"
            path: "prompt"
          secretName: "sum-input"
      - emptyDir:
          sizeLimit: "1Gi"
        name: "output"
