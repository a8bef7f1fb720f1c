{{- /*
Helm runs no hook of this chart when it leaves it for an earlier one, so admission has to refuse the earlier chart's writes.

- Helm goes on after a refused update, so every object is protected. The level is in helm.sh/chart, because a repeated attempt removes no label,
  and only changes those that the earlier chart has too.
- Helm stops at a refused creation. No policy can protect a policy, and Helm writes those last. So the operator's ClusterRoleBinding has the level
  in its name: an earlier chart must create its own, and stops there.
- The policies stay after an uninstall, like the data that they protect.

"mandala rollback" replaces this file, and sets the variable checkedRollback.
*/}}
{{- define "mandala.downgrade.metadata" -}}
name: {{ index . 1 }}
labels: {{- include "mandala.labels" (index . 0) | nindent 2 }}
annotations: {helm.sh/resource-policy: keep}
{{- end }}

{{- /* CEL, which has no recursion: whether the second schema of the pair pN has every field of the first. Takes N, the depth. */}}
{{- define "mandala.downgrade.keepsFields" -}}
!has(p{{ . }}[0].properties) || p{{ . }}[0].properties.all(k{{ . }}, has(p{{ . }}[1].properties) && k{{ . }} in p{{ . }}[1].properties
{{- if lt . 6 }} && [[p{{ . }}[0], p{{ . }}[1]].map(s, s.properties[k{{ . }}]).map(s, s.?items.orValue(s.?additionalProperties.orValue(s)))].all(p{{ add1 . }},
{{ include "mandala.downgrade.keepsFields" (add1 .) }})
{{- end }})
{{- end }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {{- include "mandala.downgrade.metadata" (list . "mandala-downgrade") | nindent 2 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchLabels: {app.kubernetes.io/name: mandala}
      matchExpressions: [{key: helm.sh/chart, operator: Exists}]
    resourceRules:
      - apiGroups: ["*"]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: ["*"]
  matchConditions:
    - name: from-another-chart
      expression: >-
        object.metadata.?labels[?'helm.sh/chart'].hasValue() &&
        (oldObject == null || oldObject.metadata.?labels[?'helm.sh/chart'] != object.metadata.?labels[?'helm.sh/chart'])
    # A provider puts saved keys back as they were.
    - name: not-a-new-secret
      expression: oldObject != null || request.resource.resource != 'secrets'
  variables:
    - {name: chart, expression: "object.metadata.labels['helm.sh/chart']"}
    - {name: checkedRollback, expression: "''"}
  validations:
    - expression: >-
        (variables.chart.matches('_level[.][0-9]+$') && int(variables.chart.find('[0-9]+$')) >= {{ include "mandala.level" . }}) ||
        (variables.checkedRollback != '' && variables.chart.matches(variables.checkedRollback + '(_|$)'))
      reason: Forbidden
      message: an earlier release could open agents, end blocks and delete data. Go back with "mandala rollback" of the newer package
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {{- include "mandala.downgrade.metadata" (list . "mandala-crd-fields") | nindent 2 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [customresourcedefinitions]
  matchConditions:
    - name: of-mandala
      expression: request.name.endsWith('.mandala.network')
  validations:
    - expression: >-
        dyn(oldObject).spec.versions.all(before, dyn(object).spec.versions.all(after, before.name != after.name ||
        [[before, after].map(version, version.schema.openAPIV3Schema)].all(p0,
        {{- include "mandala.downgrade.keepsFields" 0 | nindent 8 }})))
      reason: Forbidden
      message: this CRD lacks fields of the installed one, which every resource would lose. Keep the newer CRD, and see docs/reference/upgrades.md#helm-alone-cannot-go-back
{{- range list "mandala-downgrade" "mandala-crd-fields" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {{- include "mandala.downgrade.metadata" (list $ .) | nindent 2 }}
spec:
  policyName: {{ . }}
  validationActions: [Deny]
{{- end }}
