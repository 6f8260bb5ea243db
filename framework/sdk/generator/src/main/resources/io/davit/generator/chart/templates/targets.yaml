{{- /* The namespaces of the targets that are this cluster. An empty name stands for all. */}}
{{- $namespaces := list }}
{{- range $name, $target := .Values.targets }}
{{- if $target.inCluster }}
{{- $namespaces = concat $namespaces ($target.namespaces | default (list "")) }}
{{- end }}
{{- end }}
{{- if and $namespaces .Values.rbac.create }}
{{- $role := printf "%s-target" (include "davit.clusterName" .) }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}-cluster
  labels: {{- include "davit.labels" . | nindent 4 }}
rules:
{{ .Files.Get "files/targets/cluster.yaml" | trim }}
---
{{ include "davit.targets.binding" (list . (printf "%s-cluster" $role) "") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
  labels: {{- include "davit.labels" . | nindent 4 }}
rules:
{{ .Files.Get "files/targets/namespaces.yaml" | trim }}
{{- range uniq $namespaces }}
---
{{ include "davit.targets.binding" (list $ $role .) }}
{{- end }}
{{- end }}
