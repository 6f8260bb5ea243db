{{- /* The key of the default location is in the operator's namespace, which may not be a watched namespace. */}}
{{- if and .Values.rbac.create .Values.watchNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "davit.name" . }}-key
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
rules:
- apiGroups: ['']
  resources: [secrets]
  resourceNames: [davit-backup-key]
  verbs: [get]
- apiGroups: ['']
  resources: [secrets]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "davit.name" . }}-key
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "davit.name" . }}-key
subjects:
- kind: ServiceAccount
  name: {{ include "davit.serviceAccount" . }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
