{{- if .Values.alerts.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labelsWith" (list . .Values.alerts.labels) | nindent 4 }}
spec:
  groups:
  {{- range $path, $text := .Files.Glob "files/alerts/*.yaml" }}
  {{- $.Files.Get $path | trim | nindent 2 }}
  {{- end }}
{{- end }}
