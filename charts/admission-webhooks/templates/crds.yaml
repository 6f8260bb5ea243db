{{- /*
Helm installs what is in a folder crds/ once and never changes it again. From here, definitions are changed with each upgrade; their annotation
helm.sh/resource-policy keeps them, and so all resources, when the release is uninstalled. The names in the conversion's address are filled in here.
*/}}
{{- if (.Values.crds).install }}
{{- range $path, $text := .Files.Glob "files/crds/*.yaml" }}
---
{{ $.Files.Get $path | trim | replace "webhook-of-the-release" (printf "%s-webhook" (include "davit.name" $)) | replace "namespace-of-the-release" $.Release.Namespace }}
{{- end }}
{{- end }}
