{{- if include "mandala.market.enabled" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: mandala-market
  labels: {{- include "mandala.labels" . | nindent 4 }}
data:
  market.yaml: |
    {{- include "mandala.market.config" . | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mandala-market
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: market
spec:
  # A peer ID can be in one place only.
  replicas: 1
  strategy: {type: Recreate}
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "mandala.selector" (list . "market") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "mandala.selector" (list . "market") | nindent 8 }}
      annotations:
        mandala.network/config-checksum: {{ include "mandala.market.config" . | sha256sum }}
        {{- if .Values.metrics.annotations }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /metrics
        {{- end }}
    spec:
      serviceAccountName: mandala-market
      automountServiceAccountToken: true
      enableServiceLinks: false
      {{- include "mandala.pullSecrets" . | nindent 6 }}
      priorityClassName: {{ include "mandala.priorityClass" . }}
      {{- with .Values.network.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.network.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.network.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext: {{- include "mandala.podSecurityContext" . | nindent 8 }}
      containers:
        - name: market
          image: {{ include "mandala.image" (list . "market") }}
          imagePullPolicy: {{ .Values.images.pullPolicy }}
          env:
            - {{ include "mandala.logLevel" . }}
          ports:
            - {name: p2p, containerPort: 4001}
            - {name: health, containerPort: 8081}
          {{- include "mandala.probes" (dict "port" "health") | nindent 10 }}
          resources: {{- toYaml .Values.network.resources | nindent 12 }}
          securityContext: {{- include "mandala.containerSecurityContext" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/mandala, readOnly: true}
            - {name: key, mountPath: /etc/mandala-network-key, readOnly: true}
            - {name: prices, mountPath: /etc/mandala-prices, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: mandala-market}
        - name: key
          secret: {secretName: {{ include "mandala.market.key" . }}, items: [{key: key, path: key}], defaultMode: 0440}
        # The operator writes it.
        - name: prices
          configMap: {name: mandala-prices, optional: true}
        # In memory, because p2p gets a copy of the key there.
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: mandala-market
  labels: {{- include "mandala.labels" . | nindent 4 }}
  {{- with .Values.network.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector: {{- include "mandala.selector" (list . "market") | nindent 4 }}
  {{- with .Values.network.service }}
  type: {{ .type }}
  {{- if ne .type "ClusterIP" }}
  externalTrafficPolicy: {{ .externalTrafficPolicy }}
  {{- end }}
  ports:
    - name: p2p
      port: {{ int .port }}
      targetPort: p2p
      {{- if and (ne .type "ClusterIP") (int .nodePort) }}
      nodePort: {{ int .nodePort }}
      {{- end }}
  {{- end }}
---
# The bridge asks here which providers there are. The Service above may be public.
apiVersion: v1
kind: Service
metadata:
  name: mandala-market-internal
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  selector: {{- include "mandala.selector" (list . "market") | nindent 4 }}
  ports:
    - {name: health, port: 8081, targetPort: health}
{{- if .Values.networkPolicy.enabled }}
---
# The peers' port is open to all; metrics are closed to projects. Egress is open, because peers can be anywhere.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-market
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "market") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: p2p}]
    - ports: [{port: health}]
      from: {{- include "mandala.metricsFrom" . | nindent 8 }}
    - ports: [{port: health}]
      from:
        - podSelector:
            matchLabels: {{- include "mandala.selector" (list . "bridge") | nindent 14 }}
{{- end }}
{{- end }}
