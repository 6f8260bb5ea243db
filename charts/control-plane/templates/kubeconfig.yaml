{{- /* The server populates this Secret and has no other permissions in the host cluster. It is created here so that helm uninstall deletes it. */}}
{{- $name := include "controlPlane.name" . -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-kubeconfig
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "controlPlane.labels" . | nindent 4 }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "controlPlane.metadata" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- include "controlPlane.metadata" . | nindent 2 }}
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ $name }}-kubeconfig]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- include "controlPlane.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name | quote }}
subjects:
- kind: ServiceAccount
  name: {{ $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
