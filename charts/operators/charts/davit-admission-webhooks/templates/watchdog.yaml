{{- if and .Values.webhooks.enabled .Values.watchdog.enabled (not .Values.failClosed) }}
{{- $name := printf "%s-watchdog" (include "davit.name" .) }}
{{- $clusterName := include "davit.clusterName" . }}
{{- $labels := include "davit.labels" . }}
{{- $selector := dict "app.kubernetes.io/name" (printf "%s-watchdog" .Chart.Name) "app.kubernetes.io/instance" .Release.Name }}
{{- $hostNetwork := ternary .Values.watchdog.hostNetwork (eq .Values.failurePolicy "Fail") (kindIs "bool" .Values.watchdog.hostNetwork) -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- mergeOverwrite (include "davit.commonLabels" . | fromYaml) (.Values.podLabels | default dict) $selector | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}
      hostNetwork: {{ $hostNetwork }}
      {{- include "davit.pod" . | nindent 6 }}
      containers:
      - name: watchdog
        {{- include "davit.container" . | nindent 8 }}
        args: [watchdog]
        env:
        - name: JAVA_TOOL_OPTIONS
          value: -XX:MaxRAMPercentage=35 -XX:+UseSerialGC -XX:TieredStopAtLevel=1
        - name: DAVIT_WEBHOOK_NAME
          value: {{ $clusterName }}
        - name: DAVIT_WEBHOOK_SERVICE
          value: {{ include "davit.name" . }}-webhook
        - name: DAVIT_ADMISSION_WATCHDOG_PATIENCE
          value: {{ .Values.watchdog.patience | quote }}
        resources: {{- toYaml .Values.watchdog.resources | nindent 10 }}
        volumeMounts:
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir: {}
      # Tolerates nodes whose network is not ready, and is evicted quickly from an unreachable node.
      tolerations:
      - {key: node.kubernetes.io/not-ready, operator: Exists}
      - {key: node.kubernetes.io/network-unavailable, operator: Exists}
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
      {{- with .Values.tolerations }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "davit.selector" . | nindent 18 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $clusterName }}-watchdog
  labels: {{- $labels | nindent 4 }}
rules:
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  resourceNames: [{{ $clusterName }}]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $clusterName }}-watchdog
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $clusterName }}-watchdog
subjects:
- kind: ServiceAccount
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
rules:
# A dry-run request checks that the API server can reach the webhooks.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [""]
  resources: [events]
  verbs: [create]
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
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
{{- end }}
