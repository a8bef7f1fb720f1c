# The operator's own rights. Its user is not in system:masters, so that RBAC is
# evaluated and API priority and fairness is not bypassed.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: bench-operator}
rules:
- apiGroups: [agents.bench.mandala.network]
  resources: [agents]
  verbs: [get, list, watch, update, patch]
- apiGroups: [agents.bench.mandala.network]
  resources: [agents/status, agents/finalizers]
  verbs: [get, update, patch]
- apiGroups: [""]
  resources: [serviceaccounts, configmaps, services]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, networkpolicies]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: bench-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: bench-operator}
subjects:
- {kind: ServiceAccount, name: peer, namespace: default}
