{{- if not .Values.priorityClassName }}
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: {{ include "mandala.priorityClass" . }}
  labels: {{- include "mandala.labels" . | nindent 4 }}
description: Mandala's own pods are scheduled before those of tenants, and evicted after them.
value: 1000000
preemptionPolicy: {{ .Values.preemptionPolicy | default "PreemptLowerPriority" }}
{{- end }}
