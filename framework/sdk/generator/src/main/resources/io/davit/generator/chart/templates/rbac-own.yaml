{{- if .Values.rbac.create }}
{{- $name := include "davit.name" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-state
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
rules:
{{ .Files.Get "files/rbac/own.yaml" | trim }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-state
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-state
subjects:
- kind: ServiceAccount
  name: {{ include "davit.serviceAccount" . }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
