{{- /* Adds the properties and the volumes of the targets to the values from which the Deployment is rendered. */}}
{{- define "davit.targets.addValues" -}}
{{- range $name, $target := .Values.targets }}
{{- if eq (not $target.inCluster) (not $target.kubeconfig) }}
{{- fail (printf "targets.%s needs either kubeconfig.secretName or inCluster: true" $name) }}
{{- end }}
{{- if not (or $target.namespaces $target.namespacePrefix) }}
{{- fail (printf "targets.%s needs namespaces or a namespacePrefix, which limit where the operators may write" $name) }}
{{- end }}
{{- $properties := dict "in-cluster" (not $target.kubeconfig) "namespaces" (join "," ($target.namespaces | default list)) "namespace-prefix" ($target.namespacePrefix | default "") }}
{{- with $target.kubeconfig }}
{{- $directory := printf "/etc/davit/targets/%s" $name }}
{{- $volume := printf "target-%s" (sha256sum $name | trunc 8) }}
{{- $_ := set $properties "kubeconfig" (printf "%s/%s" $directory (.key | default "kubeconfig")) }}
{{- with .context }}
{{- $_ := set $properties "context" . }}
{{- end }}
{{- /* A missing Secret makes only this target unavailable. */}}
{{- $_ := set $.Values "volumes" (append ($.Values.volumes | default list) (dict "name" $volume "secret" (dict "secretName" .secretName "optional" true))) }}
{{- $_ := set $.Values "volumeMounts" (append ($.Values.volumeMounts | default list) (dict "name" $volume "mountPath" $directory "readOnly" true)) }}
{{- end }}
{{- if and $target.inCluster ($.Files.Get "files/standalone.yaml") $.Values.standalone }}
{{- $_ := set $.Values.standalone "automountServiceAccountToken" true }}
{{- end }}
{{- $installation := required "targets require installation, a name such as shop-production that no other installation has" $.Values.installation }}
{{- $operator := dict "installation" $installation "targets" (dict $name $properties) }}
{{- $_ := set $.Values "configuration" (mergeOverwrite (deepCopy ($.Values.configuration | default dict)) (dict "davit" (dict "operator" $operator))) }}
{{- end }}
{{- end }}

{{- /* Binds a ClusterRole to the pod's service account. Takes (list $ role namespace); an empty namespace means all. */}}
{{- define "davit.targets.binding" -}}
{{- $root := first . -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ if last . }}RoleBinding{{ else }}ClusterRoleBinding{{ end }}
metadata:
  name: {{ index . 1 }}
  {{- with last . }}
  namespace: {{ toYaml . }}
  {{- end }}
  labels: {{- include "davit.labels" $root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ index . 1 }}
subjects:
- kind: ServiceAccount
  name: {{ include "davit.serviceAccount" $root }}
  namespace: {{ toYaml $root.Release.Namespace }}
{{- end }}
