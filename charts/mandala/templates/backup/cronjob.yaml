{{- if (.Values.backup).schedule }}
{{- $backup := include "mandala.backup.values" . | fromYaml }}
{{- $trust := include "mandala.trust.configMap" . }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: mandala-backup
  labels:
    {{- include "mandala.labels" . | nindent 4 }}
    app.kubernetes.io/component: backup
spec:
  schedule: {{ $backup.schedule | quote }}
  timeZone: {{ $backup.timeZone | quote }}
  # Jobs started by hand are kept apart by a lock on the volume.
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 2
  jobTemplate:
    metadata:
      labels: {{- include "mandala.selector" (list . "backup") | nindent 8 }}
    spec:
      activeDeadlineSeconds: {{ mul $backup.timeoutHours 3600 }}
      backoffLimit: 2
      podFailurePolicy:
        rules:
          # A backup was stored without some volume. Another attempt would displace an older one.
          - action: FailJob
            onExitCodes: {containerName: backup, operator: In, values: [3]}
      template:
        metadata:
          labels: {{- include "mandala.selector" (list . "backup") | nindent 12 }}
        spec:
          serviceAccountName: mandala-backup
          automountServiceAccountToken: true
          priorityClassName: {{ include "mandala.priorityClass" . }}
          {{- include "mandala.backup.pod" . | nindent 10 }}
          containers:
            - name: backup
              image: {{ include "mandala.image" (list . "backup") }}
              imagePullPolicy: {{ .Values.images.pullPolicy }}
              args:
                - /backups
                - --namespace={{ .Release.Namespace }}
                - --keep={{ int $backup.keep }}
                {{- if not $backup.volumes }}
                - --no-volumes
                {{- end }}
                {{- if $trust }}
                - --trust-bundle=/etc/mandala-trust/ca.crt
                {{- end }}
              terminationMessagePolicy: FallbackToLogsOnError
              resources: {{- toYaml $backup.resources | nindent 16 }}
              securityContext: {{- include "mandala.containerSecurityContext" . | nindent 16 }}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                {{- if $trust }}
                - {name: trust, mountPath: /etc/mandala-trust, readOnly: true}
                {{- end }}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: {{ $backup.storage.existingClaim | default "mandala-backup" | quote }}}
            {{- if $trust }}
            - name: trust
              configMap: {name: {{ $trust }}}
            {{- end }}
            - name: tmp
              emptyDir: {sizeLimit: 64Mi}
{{- if .Values.networkPolicy.enabled }}
---
# Nothing connects to a backup. Egress is open, because many networks cannot select the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mandala-backup
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mandala.selector" (list . "backup") | nindent 6 }}
  policyTypes: [Ingress]
{{- end }}
{{- end }}
