{{- /* Grants only the permissions that the selected policies need. */}}
{{- if .Values.rbac.create }}
{{- $name := printf "%s-policies" (include "davit.clusterName" .) }}
{{- $own := values .Values.policies.files | join "\n" | replace "\x00" "" }}
{{- $resources := include "davit.policyResources" . }}
{{- $verbs := ternary "[list, watch]" "[list]" (or (not (empty $resources)) (contains "paramKind" $own) (contains "davit.io/lookups" $own)) }}
{{- $namespaced := dict }}
{{- $scanned := list }}
{{- range $policy, $listed := .Files.Get "files/scanned.yaml" | fromYaml }}
{{- if and $.Values.scan.enabled (get $.Values.policies.ready $policy) }}
{{- $scanned = concat $scanned $listed }}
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
{{- if or $resources .Values.scan.enabled .Values.policies.allowExistingViolations (contains "PolicyException" $own) (contains "davit.io/allow-existing-violations" $own) }}
# Pods inherit the exceptions and existing violations of their owners, and the scan skips earlier revisions.
- apiGroups: [""]
  resources: [replicationcontrollers]
  verbs: [get]
- apiGroups: [apps]
  resources: [daemonsets, deployments, replicasets, statefulsets]
  verbs: [get]
- apiGroups: [batch]
  resources: [cronjobs, jobs]
  verbs: [get]
{{- end }}
{{- if or $resources (get .Values.policies.ready "memory-limits") (get .Values.policies.ready "resource-requests") (contains "davit.io/pod-templates" $own) }}
# Pod templates are checked with the defaults that their pods will get.
- apiGroups: [""]
  resources: [limitranges]
  verbs: [list, watch]
{{- end }}
{{- if get .Values.policies.ready "ingress-hosts" }}
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [list, watch]
{{- end }}
{{- if $resources }}
- apiGroups: [davit.io]
  resources: [mutatingpolicies, policyexceptions, validatingpolicies]
  verbs: [list, watch]
- apiGroups: [davit.io]
  resources: [mutatingpolicies/status, policyexceptions/status, validatingpolicies/status]
  verbs: [update]
{{- end }}
{{- range .Values.policies.reads }}
{{- if .namespace }}
{{- $_ := set $namespaced .namespace (append (get $namespaced .namespace | default list) .) }}
{{- else }}
- apiGroups: {{ toJson .apiGroups }}
  resources: {{ toJson .resources }}
  verbs: {{ $verbs }}
{{- end }}
{{- end }}
{{- if (.Values.imageVerification).podPullSecrets }}
- apiGroups: [""]
  resources: [secrets, serviceaccounts]
  verbs: [get]
{{- end }}
{{- if or $resources (contains "authorizer" $own) }}
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
{{- end }}
{{- if or $resources (contains "ApplyConfiguration" $own) (contains "PolicyException" $own) }}
# CRDs define how lists are merged, and to which kind a subresource belongs.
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
{{- range $namespace, $reads := $namespaced }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ toYaml $namespace }}
  labels: {{- include "davit.labels" $ | nindent 4 }}
rules:
{{- range $reads }}
- apiGroups: {{ toJson .apiGroups }}
  resources: {{ toJson .resources }}
  verbs: {{ $verbs }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ toYaml $namespace }}
  labels: {{- include "davit.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ include "davit.serviceAccount" $ }}
  namespace: {{ toYaml $.Release.Namespace }}
{{- end }}
{{- end }}
