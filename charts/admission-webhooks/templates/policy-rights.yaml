{{- /* Grants only the permissions that the selected policies need. */}}
{{- if .Values.rbac.create }}
{{- $name := printf "%s-policies" (include "davit.clusterName" .) }}
{{- $own := values .Values.policies.files | join "\n" | replace "\x00" "" }}
{{- $scanned := list }}
{{- range $policy, $resources := .Files.Get "files/scanned.yaml" | fromYaml }}
{{- if and $.Values.scan.enabled (get $.Values.policies.ready $policy) }}
{{- $scanned = concat $scanned $resources }}
{{- end }}
{{- end -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels: {{- include "davit.labels" . | nindent 4 }}
rules:
{{- range $scanned | uniq | sortAlpha }}
{{- $parts := splitn "." 2 . }}
- apiGroups: [{{ $parts._1 | default "" | quote }}]
  resources: [{{ $parts._0 }}]
  verbs: [list]
{{- end }}
{{- if get .Values.policies.ready "ingress-hosts" }}
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [list, watch]
{{- end }}
{{- range .Values.policies.reads }}
- apiGroups: {{ toJson .apiGroups }}
  resources: {{ toJson .resources }}
  verbs: {{ ternary "[list, watch]" "[list]" (contains "paramKind" $own) }}
{{- end }}
{{- if contains "authorizer" $own }}
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
{{- end }}
{{- if contains "ApplyConfiguration" $own }}
# CRD schemas define how lists are merged.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [get]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels: {{- include "davit.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ include "davit.serviceAccount" . }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
