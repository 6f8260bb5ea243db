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
# The operator adds its webhooks to these two configurations once the API server can reach it.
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
  # Java clients reject a self-signed certificate without a subject. Some issuers require a common name to be a DNS name.
  subject:
    organizations:
    - {{ $name }}
  dnsNames:
  - {{ $name }}.{{ .Release.Namespace }}.svc
  issuerRef: {{- toYaml $issuer | nindent 4 }}
{{- else }}
---
# The operator stores its serving certificate and its CA in this Secret.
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
# A deleted webhook configuration or Secret is recreated with this role as its owner.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: [{{ $clusterName }}-webhook]
  verbs: [get]
{{- if and $converted .Values.crds.install }}
# Registers the conversion webhook in the CRDs.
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
# Recreates the Secret if it is deleted. RBAC cannot restrict create by resource name.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
{{- end }}
# A dry-run request checks that the API server can reach the webhooks.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# The last replica to stop unregisters the admission webhooks that fail open, or all of them if the Service is deleted.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
- apiGroups: [""]
  resources: [services]
  resourceNames: [{{ $name }}]
  verbs: [get]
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
{{- fail (printf "%s has multiple versions and requires a conversion webhook: set webhooks.enabled=true" (first $converted)) }}
{{- end }}
