{{- if .Values.dashboards.enabled }}
{{- range $path, $text := .Files.Glob "files/dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "davit.name" $ }}-{{ base $path | trimSuffix ".json" }}
  namespace: {{ toYaml $.Release.Namespace }}
  labels: {{- include "davit.labelsWith" (list $ $.Values.dashboards.labels) | nindent 4 }}
data:
  {{ base $path }}: |
    {{- $.Files.Get $path | trim | nindent 4 }}
{{- end }}
{{- end }}
