{{- if .Values.dashboards.enabled }}
{{- /* Grafana's sidecar stores the dashboards of all namespaces by their keys, and Grafana by their UIDs. */}}
{{- $installation := include "davit.installation" . }}
{{- $uid := printf "davit-%s" (sha256sum $installation | trunc 16) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "davit.name" . }}-davit-dashboard
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labelsWith" (list . .Values.dashboards.labels) | nindent 4 }}
data:
  {{ $uid }}.json: |
    {{- .Files.Get "files/monitoring/dashboard.json" | replace "${installation}" $installation | replace "${uid}" $uid | trim | nindent 4 }}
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
