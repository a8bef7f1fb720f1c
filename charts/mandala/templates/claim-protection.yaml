# RBAC cannot limit a patch to one annotation, and a claim's labels and annotations decide what is billed and deleted.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mandala-claims
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions: [{key: mandala.network/project, operator: Exists}]
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [persistentvolumeclaims]
  matchConditions:
    - name: by-a-tenant-or-the-bridge
      expression: >-
        authorizer.group('mandala.network').resource('agents').namespace(request.namespace).check('create').allowed() &&
        !authorizer.group('').resource('persistentvolumeclaims').namespace(request.namespace).check('create').allowed()
  variables:
    - {name: before, expression: "oldObject.metadata.?annotations.orValue({})"}
    - {name: after, expression: "object.metadata.?annotations.orValue({})"}
  validations:
    - expression: >-
        'mandala.network/removed-at' in variables.before && object.spec == oldObject.spec &&
        object.metadata.?labels == oldObject.metadata.?labels &&
        object.metadata.?finalizers == oldObject.metadata.?finalizers &&
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences &&
        [variables.before, variables.after].all(annotations, annotations.all(key,
        key == 'mandala.network/request' || variables.before[?key] == variables.after[?key])) &&
        variables.after[?'mandala.network/request'].orValue('restore') in ['restore', 'purge']
      reason: Forbidden
      message: tenants may only annotate a removed claim with mandala.network/request=restore or purge
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mandala-claims
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  policyName: mandala-claims
  validationActions: [Deny]
