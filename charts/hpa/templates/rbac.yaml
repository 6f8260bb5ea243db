{{- if .Values.rbac.create }}
{{- $cluster := .Files.Get "files/rbac/cluster.yaml" }}
{{- $watched := .Files.Get "files/rbac/watched.yaml" }}
{{- $labels := include "davit.labels" . }}
{{- $name := include "davit.name" . }}
{{- $account := include "davit.serviceAccount" . }}
{{- if or $cluster .Values.watchNamespaceSelector (not .Values.watchNamespaces) }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "davit.clusterName" . }}
  labels: {{- $labels | nindent 4 }}
rules:
{{- with $cluster }}
{{ trim . }}
{{- end }}
{{- if .Values.watchNamespaceSelector }}
# The namespaces that match watchNamespaceSelector.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
{{- end }}
{{- if not .Values.watchNamespaces }}
{{ trim $watched }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "davit.clusterName" . }}
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "davit.clusterName" . }}
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
{{- if $watched }}
{{- range .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ toYaml . }}
  labels: {{- $labels | nindent 4 }}
rules:
{{ trim $watched }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ toYaml . }}
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ toYaml $.Release.Namespace }}
{{- end }}
{{- end }}
{{- if .Values.leaderElection }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-leader
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
rules:
# Leader election.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ $name }}]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-leader
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-leader
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
{{- end }}
