{{- if include "mandala.market.enabled" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mandala-market
  labels: {{- include "mandala.labels" . | nindent 4 }}
  {{- with (.Values.serviceAccountAnnotations).market }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
# Read-only access to Runners, and to the Projects that pay.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mandala-market
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  - apiGroups: [mandala.network]
    resources: [runners]
    verbs: [list, watch]
  {{- with include "mandala.market.projects" . | fromJsonArray }}
  - apiGroups: [mandala.network]
    resources: [projects]
    resourceNames: {{ toJson . }}
    verbs: [list, watch]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: mandala-market
  labels: {{- include "mandala.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mandala-market}
subjects:
  - {kind: ServiceAccount, name: mandala-market, namespace: {{ .Release.Namespace }}}
---
# The operator binds this role in the Projects of network.policy, and nowhere else.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mandala-market-tenant
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  # patch: to cancel.
  - apiGroups: [mandala.network]
    resources: [inferencejobs]
    verbs: [get, list, watch, create, patch]
  # Prompts, outputs and receipts. list and delete: for a prompt whose job was never created.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, create, patch, delete]
{{- end }}
