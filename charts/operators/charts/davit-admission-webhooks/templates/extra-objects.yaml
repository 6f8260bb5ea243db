{{- /* Not evaluated as templates: an alert rule or a script keeps its braces. */}}
{{- range .Values.extraObjects }}
---
{{ if kindIs "string" . }}{{ . }}{{ else }}{{ toYaml . }}{{ end }}
{{- end }}
