{{- /*
Another release or policy engine may own these CRDs, so each is rendered only if it does not exist or belongs to this release. Under Argo CD, lookup finds
nothing, and only the cluster's API versions show that the report CRDs exist.
*/}}
{{- if dig "install" true (.Values.crds | default dict) }}
{{- range $directory, $wanted := dict "policy-crds" (include "davit.policyResources" .) "report-crds" (include "davit.policyReports" .) }}
{{- if $wanted }}
{{- range $path, $_ := $.Files.Glob (printf "files/%s/*.yaml" $directory) }}
{{- $present := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" (base $path | trimSuffix ".yaml") }}
{{- $owner := dig "metadata" "annotations" dict $present }}
{{- if eq $directory "report-crds" }}
{{- range list "v1alpha1" "v1alpha2" "v1beta1" }}
{{- $present = or $present ($.Capabilities.APIVersions.Has (printf "wgpolicyk8s.io/%s/%s" . ($.Files.Get $path | fromYaml).spec.names.kind)) }}
{{- end }}
{{- end }}
{{- if has (base $path | trimSuffix ".yaml") (($.Values.crds).exclude | default list) }}
{{- else if or (not $present) (and (eq (get $owner "meta.helm.sh/release-name") $.Release.Name) (eq (get $owner "meta.helm.sh/release-namespace") $.Release.Namespace)) }}
---
{{ include "davit.labeled" (list $ ($.Files.Get $path | trim)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
