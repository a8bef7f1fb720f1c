{{- $backup := include "mandala.backup.values" . | fromYaml }}
{{- if and $backup.schedule (not $backup.storage.existingClaim) }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: mandala-backup
  labels: {{- include "mandala.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with $backup.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests: {storage: {{ $backup.storage.size }}}
---
# Most classes bind a claim only for a pod, and "helm --wait" would wait for the first backup.
{{- $spec := include "mandala.backup.bind" . }}
apiVersion: batch/v1
kind: Job
metadata:
  # A Job's pod cannot be changed.
  name: mandala-backup-bind-{{ sha256sum $spec | trunc 8 }}
  labels: {{- include "mandala.labels" . | nindent 4 }}
spec: {{- $spec | nindent 2 }}
{{- end }}

{{- define "mandala.backup.bind" -}}
template:
  metadata:
    labels: {{- include "mandala.selector" (list . "backup-bind") | nindent 6 }}
  spec:
    automountServiceAccountToken: false
    {{- include "mandala.backup.pod" . | nindent 4 }}
    containers:
      - name: bind
        image: {{ include "mandala.image" (list . "backup") }}
        imagePullPolicy: {{ .Values.images.pullPolicy }}
        command: ["true"]
        resources:
          requests: {cpu: 1m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext: {{- include "mandala.containerSecurityContext" . | nindent 10 }}
        volumeMounts:
          - {name: backups, mountPath: /backups}
    volumes:
      - name: backups
        persistentVolumeClaim: {claimName: mandala-backup}
{{- end }}
