{{- /*
Helm installs the crds/ directory once and never upgrades it. As templates, the CRDs are updated with each upgrade. The annotation
helm.sh/resource-policy keeps them, and so all custom resources, when the release is uninstalled. The conversion webhook's Service reference is filled in here.

A CRD with a file of the same name in files/shared is installed by several charts, together with the cluster-scoped objects in that file. Helm lets only
one release own an object, so each of them is rendered only if it does not exist or belongs to this release. Subcharts of one release share no state
except .Release, where the first of them marks the CRD as rendered. Where lookup finds nothing, each release renders the same objects, unless
crds.exclude names the CRD.
*/}}
{{- if (.Values.crds).install }}
{{- $excluded := .Values.crds.exclude | default list }}
{{- range $excluded }}
{{- if not ($.Files.Glob (printf "files/*crds/%s.yaml" .)) }}
{{- fail (printf "crds.exclude: the chart has no CRD %s" .) }}
{{- end }}
{{- end }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := $.Files.Get $path | trim | replace "webhook-of-the-release" (printf "%s-webhook" (include "davit.name" $)) | replace "namespace-of-the-release" $.Release.Namespace }}
{{- $shared := $.Files.Get (printf "files/shared/%s" (base $path)) }}
{{- if has (base $path | trimSuffix ".yaml") $excluded }}
{{- else if not $shared }}
---
{{ include "davit.labeled" (list $ $crd) }}
{{- else if not (hasKey $.Release $path) }}
{{- $_ := set $.Release $path true }}
{{- range $text := prepend (splitList "\n---\n" $shared) $crd }}
{{- $object := fromYaml $text }}
{{- $present := lookup $object.apiVersion $object.kind "" $object.metadata.name }}
{{- $owner := dig "metadata" "annotations" dict $present }}
{{- if or (not $present) (and (eq (get $owner "meta.helm.sh/release-name") $.Release.Name) (eq (get $owner "meta.helm.sh/release-namespace") $.Release.Namespace)) }}
---
{{ include "davit.labeled" (list $ (trim $text)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
