{{- if include "mandala.routes.gateway" . }}
# A Gateway gives a host to any route that names it. The tenant roles cannot write routes, but a wider role in a project's namespace could.
# So only those who may write a kind in all namespaces, such as the operator, may write it there.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mandala-routes
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions: [{key: mandala.network/project, operator: Exists}]
    resourceRules:
      - apiGroups: [gateway.networking.k8s.io, gateway.networking.x-k8s.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: ["*"]
  validations:
    - expression: authorizer.group(request.resource.group).resource(request.resource.resource).check('patch').allowed()
      reason: Forbidden
      message: the operator writes the routes of a project; list your domain in the Agent's spec.domains
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mandala-routes
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  policyName: mandala-routes
  validationActions: [Deny]
{{- end }}
