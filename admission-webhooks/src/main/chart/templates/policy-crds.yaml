{{- /* Another release or policy engine may own these CRDs, so each is rendered only if it does not exist or belongs to this release. */}}
{{- if dig "install" true (.Values.crds | default dict) }}
{{- range $directory, $wanted := dict "policy-crds" (include "davit.policyResources" .) "report-crds" (include "davit.policyReports" .) }}
{{- if $wanted }}
{{- range $path, $_ := $.Files.Glob (printf "files/%s/*.yaml" $directory) }}
{{- $present := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" (base $path | trimSuffix ".yaml") }}
{{- $owner := dig "metadata" "annotations" dict $present }}
{{- if or (not $present) (and (eq (get $owner "meta.helm.sh/release-name") $.Release.Name) (eq (get $owner "meta.helm.sh/release-namespace") $.Release.Namespace)) }}
---
{{ include "davit.labeled" (list $ ($.Files.Get $path | trim)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
