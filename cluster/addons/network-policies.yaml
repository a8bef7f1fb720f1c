# What the node's firewall program reads.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: mandala:network-policies}
rules:
- {apiGroups: [""], resources: [nodes, pods, namespaces], verbs: [get, list, watch]}
- {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: mandala:network-policies}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mandala:network-policies}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: mandala:network-policies}]
