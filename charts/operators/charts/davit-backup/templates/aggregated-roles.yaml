{{- /* The release that installs the CRDs adds them to the built-in roles. Kubernetes includes view in edit, and edit in admin. */}}
{{- if and .Values.rbac.create (.Values.crds).install (dig "aggregate" true .Values.rbac) }}
{{- range $role, $crds := .Files.Get "files/rbac/aggregated.yaml" | fromYaml }}
{{- if not (has $role (list "view" "edit" "admin")) }}
{{- fail (printf "files/rbac/aggregated.yaml must map view, edit and admin to names of CRDs, but has %s: %v" $role $crds) }}
{{- end }}
{{- if $crds }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "davit.clusterName" $ }}-aggregate-to-{{ $role }}
  labels: {{- include "davit.labelsWith" (list $ (dict (printf "rbac.authorization.k8s.io/aggregate-to-%s" $role) "true")) | nindent 4 }}
rules:
{{- range $crds }}
{{- $parts := splitn "." 2 . }}
- apiGroups: [{{ toYaml $parts._1 }}]
  resources: [{{ toYaml $parts._0 }}]
  verbs: [get, list, watch{{ if ne $role "view" }}, create, update, patch, delete, deletecollection{{ end }}]
{{- end }}
{{- end }}
{{- end }}
{{- end }}
