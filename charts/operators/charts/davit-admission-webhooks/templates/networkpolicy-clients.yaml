{{- /* The test pod calls the API server, and accepts no connections. */}}
{{- if (.Values.networkPolicy).enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "davit.name" . }}-clients
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: {{ toYaml .Release.Name }}
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values: [{{ .Chart.Name }}-test]
  policyTypes: [Ingress, Egress]
  egress: {{- include "davit.egressRules" . | nindent 2 }}
{{- end }}
