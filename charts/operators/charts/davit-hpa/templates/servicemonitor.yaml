{{- /* Not every release name is valid for a Service. The pods' annotations work without one. */}}
{{- if or .Values.serviceMonitor.enabled (and (include "davit.servesMetrics" .) (regexMatch "^[a-z][-a-z0-9]*$" (include "davit.name" .))) }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "davit.name" . }}-metrics
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "davit.selector" . | nindent 4 }}
  ports:
  - name: management
    port: {{ .Values.managementPort }}
    targetPort: management
{{- end }}
{{- if .Values.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labelsWith" (list . .Values.serviceMonitor.labels) | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
  endpoints:
  - port: management
    path: /actuator/prometheus
    honorLabels: true # keep a metric's namespace label, which refers to the reconciled resource
    interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
