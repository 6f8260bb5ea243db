{{- /*
The operator scales workloads only while no other controller writes the status of this autoscaler.

Its target has zero replicas, so that it is healthy and scales nothing. The target is a ReplicationController because the operator's Deployment would
adopt a ReplicaSet with these labels. Its pod template is never run; it only has to pass admission wherever the operator's does.
*/}}
{{- if .Values.watchNamespaceSelector }}
{{- fail "watchNamespaceSelector is not supported, because the operator would scale nothing once the namespace of its canary lost the label; use watchNamespaces" }}
{{- end }}
{{- $namespace := .Values.watchNamespaces | default (list .Release.Namespace) | sortAlpha | first -}}
apiVersion: v1
kind: ReplicationController
metadata:
  name: {{ include "davit.name" . }}-canary
  namespace: {{ toYaml $namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  replicas: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ .Chart.Name }}-canary
        app.kubernetes.io/instance: {{ toYaml .Release.Name }}
    spec:
      automountServiceAccountToken: false
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      containers:
      - name: never-started
        {{- include "davit.container" . | nindent 8 }}
        resources: {{- toYaml .Values.resources | nindent 10 }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ toYaml $namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  maxReplicas: 1
  scaleTargetRef:
    apiVersion: v1
    kind: ReplicationController
    name: {{ include "davit.name" . }}-canary
