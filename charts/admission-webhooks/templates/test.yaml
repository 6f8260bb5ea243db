{{- if .Values.webhooks.enabled }}
{{- $selector := dict "app.kubernetes.io/name" (printf "%s-test" .Chart.Name) "app.kubernetes.io/instance" .Release.Name -}}
# Fails unless the API server calls the webhooks.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "davit.name" . }}-test
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- mergeOverwrite (include "davit.commonLabels" . | fromYaml) (.Values.podLabels | default dict) $selector | toYaml | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  serviceAccountName: {{ include "davit.serviceAccount" . }}
  {{- include "davit.pod" . | nindent 2 }}
  containers:
  - name: test
    {{- include "davit.container" . | nindent 4 }}
    args: [test, {{ include "davit.clusterName" . }}]
    env:
    - name: JAVA_TOOL_OPTIONS
      value: -XX:MaxRAMPercentage=35 -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    resources: {{- toYaml .Values.resources | nindent 6 }}
    volumeMounts:
    - name: tmp
      mountPath: /tmp
  volumes:
  - name: tmp
    emptyDir: {}
  {{- with .Values.tolerations }}
  tolerations: {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
