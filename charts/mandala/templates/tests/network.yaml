{{- /*
A server listens on three ports. The control pod must reach all of them. The isolated pod must reach only the first: an ingress policy closes the
second, and an egress policy the third. All pods have owners, because EKS applies no policies to others.
Only mandala install renders this, and runs it before anything is installed. In helm test, the doctor proves the same.
*/}}
{{- if (.Values.global).preflight }}
apiVersion: v1
kind: Service
metadata: {{- include "mandala.test.metadata" (list . "mandala-test" 0) | nindent 2 }}
spec:
  selector: {{- include "mandala.selector" (list . "test-server") | nindent 4 }}
  ports:
    - {name: open, port: 8080}
    - {name: ingress, port: 8081}
    - {name: egress, port: 8082}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "mandala.test.metadata" (list . "mandala-test-ingress" 0) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "test-server") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080}, {port: 8082}]
    - from:
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list . "test-control") | nindent 14 }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "mandala.test.metadata" (list . "mandala-test-egress" 0) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "test-isolated") | nindent 6 }}
  policyTypes: [Egress]
  egress:
    - ports: [{port: 8080}, {port: 8081}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "mandala.test.metadata" (list . "mandala-test-server" 1) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "mandala.selector" (list . "test-server") | nindent 6 }}
  template: {{- include "mandala.test.pod" (list . "server") | nindent 4 }}
{{- range $index, $role := list "control" "isolated" }}
---
apiVersion: batch/v1
kind: Job
metadata: {{- include "mandala.test.metadata" (list $ (print "mandala-test-" $role) (add 2 $index)) | nindent 2 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 280
  ttlSecondsAfterFinished: 86400
  template: {{- include "mandala.test.pod" (list $ $role) | nindent 4 }}
{{- end }}
{{- end }}

{{- define "mandala.test.metadata" -}}
name: {{ index . 1 }}
labels: {{- include "mandala.labels" (index . 0) | nindent 2 }}
annotations:
  helm.sh/hook: test
  helm.sh/hook-weight: {{ index . 2 | quote }}
{{- end }}

{{- define "mandala.test.pod" -}}
{{- $root := index . 0 -}}
{{- $role := index . 1 -}}
metadata:
  labels: {{- include "mandala.selector" (list $root (print "test-" $role)) | nindent 4 }}
spec:
  restartPolicy: {{ eq $role "server" | ternary "Always" "Never" }}
  automountServiceAccountToken: false
  # The server's address comes from the environment, so the test needs no DNS.
  enableServiceLinks: true
  terminationGracePeriodSeconds: 1
  {{- include "mandala.pullSecrets" $root | nindent 2 }}
  securityContext: {{- include "mandala.podSecurityContext" $root | nindent 4 }}
  containers:
    - name: {{ $role }}
      image: {{ include "mandala.mirrored" (list $root $root.Values.images.node) }}
      imagePullPolicy: {{ $root.Values.images.pullPolicy }}
      command: [node, --eval, {{ $root.Files.Get "files/network-test.js" | quote }}, {{ $role }}]
      terminationMessagePolicy: FallbackToLogsOnError
      resources:
        requests: {cpu: 10m, memory: 32Mi}
        limits: {memory: 128Mi}
      securityContext: {{- include "mandala.containerSecurityContext" $root | nindent 8 }}
{{- end }}
