{{- if .Values.activator.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mandala-activator
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: activator
spec:
  replicas: {{ .Values.activator.replicas }}
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "mandala.selector" (list . "activator") | nindent 6 }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {{- include "mandala.selector" (list . "activator") | nindent 8 }}
      {{- if .Values.metrics.annotations }}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /metrics
      {{- end }}
    spec:
      serviceAccountName: mandala-activator
      automountServiceAccountToken: true
      enableServiceLinks: false
      # Five seconds until no new requests come, thirty for those that are served.
      terminationGracePeriodSeconds: 45
      {{- include "mandala.pullSecrets" . | nindent 6 }}
      priorityClassName: {{ include "mandala.priorityClass" . }}
      {{- with .Values.activator.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.activator.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.activator.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "mandala.selector" (list . "activator") | nindent 14 }}
          matchLabelKeys: [pod-template-hash]
      securityContext: {{- include "mandala.podSecurityContext" . | nindent 8 }}
      containers:
        - name: activator
          image: {{ include "mandala.image" (list . "activator") }}
          imagePullPolicy: {{ .Values.images.pullPolicy }}
          env:
            - {{ include "mandala.logLevel" . }}
            - {name: MANDALA_ACTIVATOR_PORT, value: "8083"}
            - {name: MANDALA_ACTIVATOR_HEALTH_PORT, value: "8081"}
            - {name: MANDALA_ACTIVATOR_HOLD_SECONDS, value: {{ .Values.activator.holdSeconds | quote }}}
            - {name: MANDALA_ACTIVATOR_MOST_HELD, value: {{ .Values.activator.mostHeld | quote }}}
            - {name: MANDALA_ACTIVATOR_MOST_CONNECTIONS, value: {{ .Values.activator.mostConnections | quote }}}
            {{- if .Values.edge.enabled }}
            - {name: MANDALA_ACTIVATOR_EDGE_PORT, value: "8084"}
            - {name: MANDALA_ACTIVATOR_EDGE_ANSWER_SECONDS, value: {{ .Values.edge.answerSeconds | quote }}}
            {{- if .Values.tracing.endpoint }}
            {{- include "mandala.tracingEnv" (list . "mandala-edge") | nindent 12 }}
            - {name: OTEL_METRICS_EXPORTER, value: {{ if .Values.tracing.metrics }}otlp{{ else }}none{{ end }}}
            {{- end }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8083}
            {{- if .Values.edge.enabled }}
            - {name: edge, containerPort: 8084}
            {{- end }}
            - {name: health, containerPort: 8081}
          {{- include "mandala.probes" (dict "port" "health" "started" "/readyz") | nindent 10 }}
          lifecycle:
            preStop: {sleep: {seconds: 5}}
          resources: {{- toYaml .Values.activator.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
{{- if gt (int .Values.activator.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mandala-activator
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "mandala.selector" (list . "activator") | nindent 6 }}
{{- end }}
---
# The operator writes this Service's address into the EndpointSlices of agents that may sleep.
apiVersion: v1
kind: Service
metadata:
  name: mandala-activator
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  selector: {{- include "mandala.selector" (list . "activator") | nindent 4 }}
  ports:
    - {name: http, port: 80, targetPort: http}
{{- if .Values.networkPolicy.enabled }}
---
# Ingress only from the ingress controller. Egress is open, because many networks cannot select the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-activator
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "activator") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}{{ if .Values.edge.enabled }}, {port: edge}{{ end }}]
      from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: {{ .Values.ingress.namespace }}}
        {{- range $.Values.network.loadBalancerCidrs }}
        - ipBlock: {cidr: {{ . | quote }}}
        {{- end }}
    - ports: [{port: health}]
      from: {{- include "mandala.metricsFrom" . | nindent 8 }}
{{- end }}
{{- end }}
