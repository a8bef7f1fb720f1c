{{- if include "mandala.bridge.enabled" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mandala-bridge
  labels: {{- include "mandala.labels" . | nindent 4 }}
  {{- with (.Values.serviceAccountAnnotations).bridge }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
# Cluster-wide it knows Projects, the Agents whose exports are due, and for the provider's overview what nodes have, what pods request, and how agents and spores are.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mandala-bridge
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  - apiGroups: [mandala.network]
    resources: [projects]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [mandala.network]
    resources: [agents]
    verbs: [list]
  {{- if .Values.bridge.providerKeys }}
  - apiGroups: [""]
    resources: [nodes, pods]
    verbs: [list]
  - apiGroups: [mandala.network]
    resources: [spores]
    verbs: [list]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: mandala-bridge
  labels: {{- include "mandala.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mandala-bridge}
subjects:
  - {kind: ServiceAccount, name: mandala-bridge, namespace: {{ .Release.Namespace }}}
{{- if .Values.bridge.providerKeys }}
---
# The operator writes the usage of nodes into it, and the bridge a request for a backup.
apiVersion: v1
kind: ConfigMap
metadata:
  name: mandala-provider-console
  labels: {{- include "mandala.labels" . | nindent 4 }}
---
# It may neither create Jobs nor change CronJobs here: their pods could mount every key, and act as the operator.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mandala-bridge
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [list]
  - apiGroups: [batch]
    resources: [cronjobs]
    resourceNames: [mandala-backup, mandala-backup-ledger]
    verbs: [get]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [mandala-provider-console]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mandala-bridge
  labels: {{- include "mandala.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: mandala-bridge}
subjects:
  - {kind: ServiceAccount, name: mandala-bridge, namespace: {{ .Release.Namespace }}}
{{- end }}
---
# What it may do in the namespace of a project; the operator binds it there. Of Secrets it reads and changes those that it has made itself, and
# reads the credentials for pushing sources and exporting images. (A patch answers with what is there, so to patch any Secret would be to read it.)
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mandala-bridge-tenant
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  - apiGroups: [mandala.network]
    resources: [agents]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [mandala.network]
    resources: [spores, runners, inferencejobs]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [""]
    resources: [pods, events]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # What each release changed.
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [list]
  # In the pods of agents alone: see the policy beside the roles of tenants.
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
  # mandala data: the policy mandala-claims allows only requests about removed volumes.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, patch]
  # Archived logs, measurements, and the sign-ins of tenants with a kubeconfig.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [mandala-bridge-environment, mandala-bridge-key, mandala-git-webhook, mandala-exports]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [mandala-registry-push, mandala-registry-pull]
    verbs: [get]
{{- end }}
