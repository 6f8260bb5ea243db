{{- /*
Renders custom resources whose CRDs this release may be the first to install. Takes (list $ objects), once per chart. Each object has apiVersion, kind,
name and spec. They are created in the release's namespace, and are kept when they leave the release.

Helm resolves the kinds of all manifests before it applies any. So while the cluster does not serve a kind, its objects are hooks, which Helm resolves
after it has applied the CRDs. They carry Helm's ownership metadata, and the next upgrade adopts them as ordinary resources. helm template and Argo CD,
for which lookup finds nothing, never get hooks: Argo CD would recreate them with each sync.

Without server-side apply, Helm silently ignores changes to a custom resource in the upgrade that adopts it. Such an upgrade fails, unless the object has
inactive: spec fields with which a copy of it does nothing. Then a hook recreates it, once the API server has accepted that copy.
*/}}
{{- define "davit.customResources" -}}
{{- $root := first . }}
{{- $release := $root.Release }}
{{- $inventory := printf "%s-resources" (include "davit.name" $root) }}
{{- $revisions := dict }}
{{- range $index, $object := last . }}
{{- if and $root.Values.watchNamespaces (not (has $release.Namespace $root.Values.watchNamespaces)) }}
{{- fail (printf "%s %s is created in the release's namespace: add %s to watchNamespaces" .kind .name $release.Namespace) }}
{{- end }}
{{- if $root.Capabilities.APIVersions.Has (printf "%s/%s" .apiVersion .kind) }}
{{- $key := printf "%s.%s" .kind .name | sha256sum }}
{{- $adopted := include "davit.adoptingRevision" (list $release $inventory $key) }}
{{- $live := lookup .apiVersion .kind $release.Namespace .name }}
{{- if or $adopted (not (include "davit.adoptionLosesChanges" (list $root . $live))) }}
{{- $_ := set $revisions $key ($adopted | default (toString $release.Revision)) }}
{{ include "davit.customResource" (list $root . dict) }}
{{- else if .inactive }}
{{- $kept := include "davit.fieldsOfOthers" (list . $live) | fromYaml }}
{{- $copy := dict "name" (printf "helm-check-%s" (trunc 8 $key)) "fields" (mergeOverwrite (deepCopy $kept) .inactive) "weight" -1 }}
{{ include "davit.customResource" (list $root . (set $copy "deletePolicy" "before-hook-creation,hook-succeeded,hook-failed")) }}
{{ include "davit.customResource" (list $root . (dict "weight" $index "deletePolicy" "before-hook-creation" "fields" $kept)) }}
{{- else }}
{{- fail (printf "Helm cannot change %s %s while it adopts it: run this command once with the previous values of that resource, then with the new ones" .kind .name) }}
{{- end }}
{{- else if lookup "v1" "Namespace" "" "default" }}
{{- /* The default policy would delete an existing object. */}}
{{ include "davit.customResource" (list $root . (dict "weight" $index "deletePolicy" "hook-failed")) }}
{{- else }}
{{ include "davit.customResource" (list $root . dict) }}
{{- end }}
{{- end }}
{{- with $revisions }}
---
# The revision with which each custom resource became part of the release.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $inventory }}
  namespace: {{ toYaml $release.Namespace }}
  labels: {{- include "davit.labels" $root | nindent 4 }}
data: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* Takes (list $ object hook). The hook is empty, or has a weight and a deletePolicy, and may have another name and additional spec fields. */}}
{{- define "davit.customResource" -}}
{{- $root := first . }}
{{- $object := index . 1 }}
{{- $hook := last . -}}
---
apiVersion: {{ $object.apiVersion }}
kind: {{ $object.kind }}
metadata:
  name: {{ $hook.name | default $object.name | toYaml }}
  namespace: {{ toYaml $root.Release.Namespace }}
  labels: {{- include "davit.labels" $root | nindent 4 }}
  annotations:
    checksum/spec: {{ toJson $object.spec | sha256sum | quote }}
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    {{- with $hook }}
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-weight: {{ quote .weight }}
    helm.sh/hook-delete-policy: {{ .deletePolicy }}
    meta.helm.sh/release-name: {{ quote $root.Release.Name }}
    meta.helm.sh/release-namespace: {{ quote $root.Release.Namespace }}
    {{- end }}
    {{- with $hook.fields }}
    davit.io/kept-fields: {{ keys . | sortAlpha | join "," | quote }}
    {{- end }}
spec: {{- mergeOverwrite (deepCopy $object.spec) ($hook.fields | default dict) | toYaml | nindent 2 }}
{{- end }}

{{- /* Renders nothing if that revision failed, because Helm then upgrades from an earlier one. Takes (list .Release inventory key). */}}
{{- define "davit.adoptingRevision" -}}
{{- $release := first . }}
{{- with lookup "v1" "ConfigMap" $release.Namespace (index . 1) | dig "data" (last .) "" }}
{{- $record := lookup "v1" "Secret" $release.Namespace (printf "sh.helm.release.v1.%s.v%d" $release.Name (int .)) }}
{{- if ne (dig "metadata" "labels" "status" "" $record) "failed" }}{{ . }}{{ end }}
{{- end }}
{{- end }}

{{- /* Helm 4 keeps using client-side apply for a release that Helm 3 installed. Takes (list $ object live). */}}
{{- define "davit.adoptionLosesChanges" -}}
{{- $root := first . }}
{{- $serverSide := false }}
{{- range dig "metadata" "managedFields" list (last .) }}
{{- if and (eq .operation "Apply") (contains "f:checksum/spec" (toJson .fieldsV1)) }}
{{- $serverSide = not (hasPrefix "v3" $root.Capabilities.HelmVersion.Version) }}
{{- end }}
{{- end }}
{{- $live := dig "metadata" "annotations" dict (last .) }}
{{- $changed := ne (get $live "checksum/spec") (toJson (index . 1).spec | sha256sum) }}
{{- if and $changed (not $serverSide) (eq (get $live "meta.helm.sh/release-name") $root.Release.Name) }}true{{ end }}
{{- end }}

{{- /* The spec fields that another client has set and the values have not, such as suspend. Takes (list object live). */}}
{{- define "davit.fieldsOfOthers" -}}
{{- $spec := (first .).spec }}
{{- $live := last . }}
{{- $names := get $live.metadata.annotations "davit.io/kept-fields" | splitList "," }}
{{- range $live.metadata.managedFields }}
{{- if not (contains "f:checksum/spec" (toJson .fieldsV1)) }}
{{- range dig "fieldsV1" "f:spec" dict . | keys }}
{{- $names = append $names (trimPrefix "f:" .) }}
{{- end }}
{{- end }}
{{- end }}
{{- $fields := dict }}
{{- range $name, $value := $live.spec }}
{{- if and (has $name $names) (not (hasKey $spec $name)) }}
{{- $_ := set $fields $name $value }}
{{- end }}
{{- end }}
{{- toYaml $fields }}
{{- end }}
