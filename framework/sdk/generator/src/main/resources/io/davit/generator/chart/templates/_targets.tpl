{{- /* Adds the properties and the volumes of the targets to the values from which the Deployment is rendered. */}}
{{- define "davit.targets.addValues" -}}
{{- $secret := .Values.targetSecret | default dict }}
{{- if $secret.name }}
{{- $directory := "/etc/davit/target-directory" }}
{{- include "davit.targets.mount" (list $ "target-directory" $secret.name $directory) }}
{{- include "davit.targets.configure" (list $ (dict "target-directory" (dict "path" $directory "namespace-prefix" ($secret.namespacePrefix | default "")))) }}
{{- end }}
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
{{- include "davit.targets.mount" (list $ $volume .secretName $directory) }}
{{- end }}
{{- if and $target.inCluster ($.Files.Get "files/standalone.yaml") $.Values.standalone }}
{{- $_ := set $.Values.standalone "automountServiceAccountToken" true }}
{{- end }}
{{- include "davit.targets.configure" (list $ (dict "targets" (dict $name $properties))) }}
{{- end }}
{{- end }}

{{- /* Mounts a Secret. If it is missing, only its targets are affected. Takes (list $ volume secretName directory). */}}
{{- define "davit.targets.mount" -}}
{{- $root := first . }}
{{- $_ := set $root.Values "volumes" (append ($root.Values.volumes | default list) (dict "name" (index . 1) "secret" (dict "secretName" (index . 2) "optional" true))) }}
{{- $_ := set $root.Values "volumeMounts" (append ($root.Values.volumeMounts | default list) (dict "name" (index . 1) "mountPath" (last .) "readOnly" true)) }}
{{- end }}

{{- /* Adds the installation and other properties below davit.operator. Takes (list $ properties). */}}
{{- define "davit.targets.configure" -}}
{{- $root := first . }}
{{- $operator := last . }}
{{- $_ := set $operator "installation" (required "targets require installation, a name such as shop-production that no other installation has" $root.Values.installation) }}
{{- $_ := set $root.Values "configuration" (mergeOverwrite (deepCopy ($root.Values.configuration | default dict)) (dict "davit" (dict "operator" $operator))) }}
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
