{{- if (.Values.prometheus).enabled }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mandala-prometheus
  labels: {{- include "mandala.labels" . | nindent 4 }}
---
# It asks the kubelets directly: nodes/proxy would also allow commands in pods.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mandala-prometheus
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
  - {apiGroups: [""], resources: [nodes/metrics], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: mandala-prometheus
  labels: {{- include "mandala.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mandala-prometheus}
subjects:
  - {kind: ServiceAccount, name: mandala-prometheus, namespace: {{ .Release.Namespace }}}
{{- range include "mandala.prometheus.namespaces" . | fromJsonArray }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mandala-prometheus
  namespace: {{ . }}
  labels: {{- include "mandala.labels" $ | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mandala-prometheus
  namespace: {{ . }}
  labels: {{- include "mandala.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: mandala-prometheus}
subjects:
  - {kind: ServiceAccount, name: mandala-prometheus, namespace: {{ $.Release.Namespace }}}
{{- end }}
{{- end }}
