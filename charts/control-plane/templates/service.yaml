apiVersion: v1
kind: Service
metadata:
  {{- include "controlPlane.metadata" . | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "controlPlane.selector" . | nindent 4 }}
    # A second replica would be a separate cluster with its own objects.
    statefulset.kubernetes.io/pod-name: {{ include "controlPlane.name" . }}-0
  ports:
  - name: https
    port: {{ .Values.service.port }}
    targetPort: https
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "controlPlane.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "controlPlane.selector" . | nindent 6 }}
  ingress:
  - ports:
    - port: https
    from: {{- toYaml .Values.networkPolicy.from | nindent 4 }}
  {{- if .Values.networkPolicy.egress }}
  policyTypes: [Ingress, Egress]
  egress: {{- include "davit.egressRules" . | nindent 2 }}
  {{- end }}
{{- end }}
