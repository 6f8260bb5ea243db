{{- if .Values.serviceMonitor.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "davit.name" . }}-metrics
  namespace: {{ .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "davit.selector" . | nindent 4 }}
  ports:
  - name: management
    port: {{ .Values.managementPort }}
    targetPort: management
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "davit.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
  endpoints:
  - port: management
    path: /actuator/prometheus
    honorLabels: true # a metric's own namespace is that of the resource it tells of
    interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
