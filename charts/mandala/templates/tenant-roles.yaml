# For tenants with kubectl: bind one of the two in a project's namespace, for example
#   kubectl create rolebinding alice --namespace mandala-project-demo --clusterrole mandala-tenant-edit --user alice
# Plain roles, not aggregated ones: the controller that fills those can make a role again that Helm has just deleted, and then no
# later installation may take its name.
{{- define "mandala.tenantView" }}
# Everything but Secrets: those hold credentials.
  - apiGroups: [mandala.network]
    resources: [agents, spores, runners, inferencejobs]
    verbs: [get, list, watch]
  - apiGroups: [mandala.network]
    resources: [agents/status, agents/scale, spores/status, spores/scale, runners/status, runners/scale, inferencejobs/status]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods, events, services, configmaps, persistentvolumeclaims, resourcequotas, limitranges]
    verbs: [get, list, watch]
  - apiGroups: [apps]
    resources: [deployments, replicasets, statefulsets, controllerrevisions]
    verbs: [get, list, watch]
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get, list, watch]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [get, list, watch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses, networkpolicies]
    verbs: [get, list, watch]
  {{- if include "mandala.routes.gateway" . }}
  - apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes]
    verbs: [get, list, watch]
  {{- end }}
  - apiGroups: [metrics.k8s.io]
    resources: [pods]
    verbs: [get, list]
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mandala-tenant-view
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  {{- include "mandala.tenantView" . | nindent 0 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mandala-tenant-edit
  labels: {{- include "mandala.labels" . | nindent 4 }}
rules:
  {{- include "mandala.tenantView" . | nindent 0 }}
# The custom resources, and what an Agent's envFrom names. A patch returns the Secret, and an Agent can mount it, so this role can read
# every Secret of its namespace whose name it knows. No pods, deployments or policies: the operator alone makes those.
  - apiGroups: [mandala.network]
    resources: [agents, spores, runners, inferencejobs]
    verbs: [create, update, patch, delete]
  - apiGroups: [mandala.network]
    resources: [agents/scale, spores/scale, runners/scale]
    verbs: [update, patch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, update, patch, delete]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [mandala-registry-push, mandala-registry-pull, mandala-git-webhook, mandala-exports]
    verbs: [get]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create, update, patch, delete]
  # mandala data: the policy mandala-claims allows only requests about removed volumes.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [patch]
  # mandala agent exec, and kubectl exec: a WebSocket begins with get, the older protocol with create. The policy below says in which pods.
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
---
# RBAC cannot limit exec to some pods, because their names change. Build, database, backup and runner pods hold credentials that tenants
# must not get. So users who cannot create pods in a project's namespace, including the bridge, may exec only into agents. Admission does
# not see a pod's labels on exec, so all other pods are this policy's parameters, and the target must match none of them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mandala-exec
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: v1, kind: Pod}
  matchConstraints:
    namespaceSelector:
      matchExpressions: [{key: mandala.network/project, operator: Exists}]
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CONNECT]
        resources: [pods/exec]
  matchConditions:
    - name: may-not-make-pods
      expression: "!authorizer.group('').resource('pods').namespace(request.namespace).check('create').allowed()"
  validations:
    - expression: request.name != params.metadata.name
      reason: Forbidden
      message: commands run in the pods of agents only
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mandala-exec
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  policyName: mandala-exec
  validationActions: [Deny]
  paramRef:
    # In the namespace of the request.
    selector:
      matchExpressions: [{key: mandala.network/component, operator: NotIn, values: [agent, one-off]}]
    parameterNotFoundAction: Allow
---
# The first container of a pod runs before the pod's network policies hold.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mandala-exec-container
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions: [{key: mandala.network/project, operator: Exists}]
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CONNECT]
        resources: [pods/exec]
  matchConditions:
    - name: may-not-make-pods
      expression: "!authorizer.group('').resource('pods').namespace(request.namespace).check('create').allowed()"
  validations:
    - expression: "!has(object.container) || object.container != 'network'"
      reason: Forbidden
      message: commands do not run in the container network; name the container agent
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mandala-exec-container
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  policyName: mandala-exec-container
  validationActions: [Deny]
