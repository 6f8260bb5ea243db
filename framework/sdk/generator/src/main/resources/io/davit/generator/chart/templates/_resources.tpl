{{- /*
Renders custom resources whose CRDs this release may be the first to install. Takes (list $ objects), once per chart. Each object has apiVersion, kind,
name and spec. They are created in the release's namespace, and Helm never deletes them.

Helm resolves the kinds of all manifests before it applies any. So while the cluster does not serve a kind, its objects are hooks, which Helm resolves
after it has applied the CRDs. They carry Helm's ownership metadata, and the next upgrade adopts them as ordinary resources. helm template and Argo CD,
for which lookup finds nothing, never get hooks: Argo CD would recreate them with each sync.
*/}}
{{- define "davit.customResources" -}}
{{- $root := first . }}
{{- $namespace := $root.Release.Namespace }}
{{- $inventory := printf "%s-resources" (include "davit.name" $root) }}
{{- $helm3 := hasPrefix "v3" $root.Capabilities.HelmVersion.Version }}
{{- $managed := dict }}
{{- range $index, $object := last . }}
{{- if and $root.Values.watchNamespaces (not (has $namespace $root.Values.watchNamespaces)) }}
{{- fail (printf "%s %s is created in the release's namespace: add %s to watchNamespaces" .kind .name $namespace) }}
{{- end }}
{{- $checksum := toJson .spec | sha256sum }}
{{- $annotations := dict "helm.sh/resource-policy" "keep" "checksum/spec" $checksum }}
{{- if $root.Capabilities.APIVersions.Has (printf "%s/%s" .apiVersion .kind) }}
{{- if $helm3 }}
{{- /* Helm 3 silently ignores changes to a custom resource in the upgrade that adopts it. The inventory lists those that it has adopted. */}}
{{- $key := printf "%s.%s" .kind .name | sha256sum }}
{{- $_ := set $managed $key (printf "%s %s" .kind .name) }}
{{- $live := lookup .apiVersion .kind $namespace .name | dig "metadata" "annotations" dict }}
{{- if and (eq (get $live "meta.helm.sh/release-name") $root.Release.Name) (ne (get $live "checksum/spec") $checksum) (not (lookup "v1" "ConfigMap" $namespace $inventory | dig "data" $key "")) }}
{{- fail (printf "Helm 3 cannot change %s %s while it adopts it: run this command once with the previous values of that resource, then with the new ones" .kind .name) }}
{{- end }}
{{- end }}
{{- else if lookup "v1" "Namespace" "" "default" }}
{{- $_ := set $annotations "helm.sh/hook" "post-install,post-upgrade" }}
{{- $_ := set $annotations "helm.sh/hook-weight" (toString $index) }}
{{- /* The default policy would delete an existing object. */}}
{{- $_ := set $annotations "helm.sh/hook-delete-policy" "hook-failed" }}
{{- $_ := set $annotations "meta.helm.sh/release-name" $root.Release.Name }}
{{- $_ := set $annotations "meta.helm.sh/release-namespace" $namespace }}
{{- end }}
---
apiVersion: {{ .apiVersion }}
kind: {{ .kind }}
metadata:
  name: {{ toYaml .name }}
  namespace: {{ toYaml $namespace }}
  labels: {{- include "davit.labels" $root | nindent 4 }}
  annotations: {{- toYaml $annotations | nindent 4 }}
spec: {{- toYaml .spec | nindent 2 }}
{{- end }}
{{- with $managed }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $inventory }}
  namespace: {{ toYaml $namespace }}
  labels: {{- include "davit.labels" $root | nindent 4 }}
data: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
