{{- if include "mandala.bridge.enabled" . }}
# RBAC lets the bridge write whole Projects. What limits a tenant is the provider's to set.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mandala-bridge-projects
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [mandala.network]
        apiVersions: ["*"]
        operations: [UPDATE]
        resources: [projects]
  matchConditions:
    - name: by-the-bridge
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:mandala-bridge'
  validations:
    - expression: >-
        object.spec.quota == oldObject.spec.quota && object.spec.isolation == oldObject.spec.isolation &&
        object.spec.funding.?suspendBelowSatoshis == oldObject.spec.funding.?suspendBelowSatoshis &&
        object.spec.funding.?reclaimAfter == oldObject.spec.funding.?reclaimAfter
      reason: Forbidden
      message: only the provider changes a project's quota, isolation and suspension
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mandala-bridge-projects
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  policyName: mandala-bridge-projects
  validationActions: [Deny]
{{- end }}
