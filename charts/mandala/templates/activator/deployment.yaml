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
      # Ten seconds until no new requests come, thirty for those that are served.
      terminationGracePeriodSeconds: 50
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
            - {name: MANDALA_ACTIVATOR_ACCESS_PORT, value: "8085"}
            - {name: MANDALA_ACTIVATOR_INTERNAL_PORT, value: "8086"}
            {{- if include "mandala.bridge.enabled" . }}
            - {name: MANDALA_ACTIVATOR_BRIDGE_URL, value: "http://mandala-bridge-access.{{ .Release.Namespace }}.svc:8087"}
            - {name: MANDALA_ACTIVATOR_BRIDGE_TOKEN_FILE, value: /etc/mandala-access/token}
            {{- end }}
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
            - {name: access, containerPort: 8085}
            - {name: internal, containerPort: 8086}
            {{- if .Values.edge.enabled }}
            - {name: edge, containerPort: 8084}
            {{- end }}
            - {name: health, containerPort: 8081}
          {{- include "mandala.probes" (dict "port" "health" "started" "/readyz") | nindent 10 }}
          lifecycle:
            # The operator takes this pod out of one EndpointSlice per agent that takes calls on the port internal.
            preStop: {sleep: {seconds: 10}}
          resources: {{- toYaml .Values.activator.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if include "mandala.bridge.enabled" . }}
            - {name: access, mountPath: /etc/mandala-access, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
        {{- if include "mandala.bridge.enabled" . }}
        - name: access
          secret: {secretName: {{ include "mandala.access.secret" . }}, items: [{key: token, path: token}], defaultMode: 0440}
        {{- end }}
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
# The operator writes this Service's address into the EndpointSlices of agents that may sleep or have members or a price.
# For calls within projects it copies the addresses of the pods that have the port internal.
apiVersion: v1
kind: Service
metadata:
  name: mandala-activator
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  selector: {{- include "mandala.selector" (list . "activator") | nindent 4 }}
  ports:
    - {name: http, port: 80, targetPort: http}
    - {name: access, port: 8085, targetPort: access}
    - {name: internal, port: 8086, targetPort: internal}
{{- if .Values.networkPolicy.enabled }}
---
# Ingress only from the ingress controller, and from projects to the port internal. Egress is open, because many networks cannot select the API server.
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
    - ports: [{port: http}, {port: access}{{ if .Values.edge.enabled }}, {port: edge}{{ end }}]
      from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: {{ .Values.ingress.namespace }}}
        {{- range $.Values.network.loadBalancerCidrs }}
        - ipBlock: {cidr: {{ . | quote }}}
        {{- end }}
    - ports: [{port: 8086}]
      from:
        - namespaceSelector:
            matchExpressions: [{key: mandala.network/project, operator: Exists}]
          podSelector:
            matchExpressions:
              - {key: mandala.network/component, operator: NotIn, values: [build]}
              - {key: mandala.network/fork, operator: DoesNotExist}
              - {key: mandala.network/sandbox, operator: DoesNotExist}
    - ports: [{port: health}]
      from: {{- include "mandala.metricsFrom" . | nindent 8 }}
{{- end }}
{{- end }}
