{{- /* A data mover that cannot reach the operator sends all files through the API server. */}}
{{- $mover := .Values.dataMover | default dict }}
{{- $port := $mover.port | default 8445 }}
{{- if (.Values.networkPolicy).enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "davit.name" . }}-data-movers
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
  - ports:
    - {port: {{ $port }}, protocol: TCP}
    from:
    - namespaceSelector: {}
      podSelector:
        matchLabels: {davit.io/backup-pod: "true"}
{{- end }}
{{- range $mover.networkPolicyNamespaces }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "davit.clusterName" $ }}-data-movers
  namespace: {{ toYaml . }}
  labels: {{- include "davit.labels" $ | nindent 4 }}
spec:
  podSelector:
    # The pods of backup commands lack the second label, so this policy does not cut them off from their databases.
    matchLabels: {davit.io/backup-pod: "true", sidecar.istio.io/inject: "false"}
  policyTypes: [Egress]
  egress:
  - ports:
    - {port: {{ $port }}, protocol: TCP}
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: {{ toYaml $.Release.Namespace }}
      podSelector:
        matchLabels: {{- include "davit.selector" $ | nindent 10 }}
{{- end }}
