{{- $labels := include "davit.labels" . }}
{{- $name := printf "%s-webhook" (include "davit.name" .) }}
{{- $clusterName := include "davit.clusterName" . }}
{{- $account := include "davit.serviceAccount" . }}
{{- $converted := .Files.Get "files/webhooks/converted.yaml" | fromYamlArray }}
{{- if .Values.webhooks.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  selector: {{- include "davit.selector" . | nindent 4 }}
  ports:
  - name: https
    port: 443
    targetPort: webhook
---
# The operator fills these two when the API server has reached it, and empties them when it stops.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ $clusterName }}
  labels: {{- $labels | nindent 4 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{ $clusterName }}
  labels: {{- $labels | nindent 4 }}
{{- if .Values.webhooks.certManager.enabled }}
{{- $issuer := .Values.webhooks.certManager.issuerRef }}
{{- if not $issuer }}
{{- $issuer = dict "kind" "Issuer" "name" $name }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-root
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-root
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  isCA: true
  commonName: {{ $name }}
  duration: 87600h
  secretName: {{ $name }}-root
  issuerRef:
    kind: Issuer
    name: {{ $name }}-root
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  ca:
    secretName: {{ $name }}-root
{{- end }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  secretName: {{ $clusterName }}-webhook-tls
  dnsNames:
  - {{ $name }}.{{ .Release.Namespace }}.svc
  issuerRef: {{- toYaml $issuer | nindent 4 }}
{{- else }}
---
# The operator keeps its certificate and the authority that signed it here.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $clusterName }}-webhook
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
{{- end }}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $clusterName }}-webhook
  labels: {{- $labels | nindent 4 }}
rules:
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  resourceNames: [{{ $clusterName }}]
  verbs: [get, patch, create]
# A configuration or Secret that somebody deletes is created again with this role as its owner.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: [{{ $clusterName }}-webhook]
  verbs: [get]
{{- if and $converted .Values.crds.install }}
# The API server is told where to ask for conversions.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: {{- toYaml $converted | nindent 2 }}
  verbs: [get, patch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $clusterName }}-webhook
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $clusterName }}-webhook
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ toYaml .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
rules:
{{- if not .Values.webhooks.certManager.enabled }}
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ $clusterName }}-webhook]
  verbs: [get, update]
# Whoever deletes the Secret gets another one. This verb cannot be limited to a name.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
{{- end }}
# A dry run tells whether the API server reaches the webhooks.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# The last replica to stop tells the API server to ask no more.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ $account }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
{{- else if and $converted .Values.crds.install }}
{{- fail (printf "%s has several versions, which only webhooks convert: set webhooks.enabled=true" (first $converted)) }}
{{- end }}
