# A tenant with a kubeconfig signs in at the bridge with a ConfigMap. The bridge puts its verifiedUser into the audit log and into the header
# Mandala-Caller. Older command lines leave that key out, and are shown as unverified.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mandala-sign-in
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions: [{key: mandala.network/project, operator: Exists}]
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [configmaps]
  matchConditions:
    - name: a-sign-in-that-names-a-user
      expression: object.metadata.name.startsWith('mandala-sign-in-') && object.?data.?verifiedUser.hasValue()
  validations:
    - expression: >-
        object.data.verifiedUser == request.userInfo.username ||
        (oldObject != null && oldObject.?data.?verifiedUser == object.?data.?verifiedUser)
      reason: Forbidden
      messageExpression: "'a sign-in must name its own Kubernetes user, ' + request.userInfo.username + ', in data.verifiedUser'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mandala-sign-in
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  policyName: mandala-sign-in
  validationActions: [Deny]
