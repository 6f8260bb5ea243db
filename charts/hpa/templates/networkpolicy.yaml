{{- if (.Values.networkPolicy).enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - {port: {{ .Values.managementPort }}, protocol: TCP}
    from: {{- .Values.networkPolicy.metricsFrom | default (list (dict "podSelector" dict)) | toYaml | nindent 4 }}
  {{- if (.Values.webhooks).enabled }}
  - ports:
    - {port: {{ .Values.webhooks.port }}, protocol: TCP}
    {{- with .Values.networkPolicy.webhooksFrom }}
    from: {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
  {{- with .Values.networkPolicy.ingress }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  egress: {{- include "davit.egressRules" . | nindent 2 }}
{{- end }}
