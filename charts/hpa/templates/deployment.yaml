{{- if and (gt (int .Values.replicas) 1) (not .Values.leaderElection) }}
{{- fail "multiple replicas require leaderElection: true, otherwise all of them reconcile concurrently" }}
{{- end }}
{{- if and .Values.sharding (not .Values.leaderElection) }}
{{- fail "sharding requires leaderElection: true, because the replicas coordinate through its Lease" }}
{{- end }}
{{- $strategy := .Values.strategy | default dict }}
{{- if not .Values.leaderElection }}
{{- if and $strategy (ne ($strategy.type | default "") "Recreate") }}
{{- fail "a rolling update needs leaderElection: true, otherwise the old and the new pod reconcile concurrently" }}
{{- end }}
{{- $strategy = dict "type" "Recreate" }}
{{- else if ne ($strategy.type | default "") "Recreate" }}
{{- /* Kubernetes' defaults, spelled out: server-side apply can change to Recreate only if it owns them. */}}
{{- $strategy = dict "type" "RollingUpdate" "rollingUpdate" (mergeOverwrite (dict "maxSurge" "25%" "maxUnavailable" "25%") ($strategy.rollingUpdate | default dict)) }}
{{- end }}
{{- $webhooks := .Values.webhooks | default dict }}
{{- /* A standalone application calls its webhooks in the process. Only one pod at a time can open its embedded store. */}}
{{- $standalone := and (.Files.Get "files/standalone.yaml") (.Values.standalone).enabled }}
{{- if $standalone }}
{{- $webhooks = dict }}
{{- if eq .Values.standalone.store "embedded" }}
{{- $strategy = dict "type" "Recreate" }}
{{- end }}
{{- end }}
{{- $converts := and $webhooks.enabled (.Files.Get "files/webhooks/converted.yaml" | fromYamlArray) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  strategy: {{- toYaml $strategy | nindent 4 }}
  selector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "davit.labelsWith" (list . .Values.podLabels) | nindent 8 }}
        {{- with .Values.explainPort }}
        davit.io/explain-port: {{ int . | quote }}
        {{- end }}
      {{- with include "davit.podAnnotations" . | fromYaml }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "davit.serviceAccount" . }}
      {{- if $standalone }}
      {{- include "davit.standalone.pod" . | nindent 6 }}
      {{- else }}
      {{- include "davit.pod" . | nindent 6 }}
      {{- end }}
      containers:
      - name: operator
        {{- include "davit.container" . | nindent 8 }}
        env:
        - name: JAVA_TOOL_OPTIONS
          value: {{ .Values.javaOptions | quote }}
        - name: DAVIT_OPERATOR_NAMESPACES
          value: {{ join "," .Values.watchNamespaces | quote }}
        {{- with .Values.watchNamespaceSelector }}
        - name: DAVIT_OPERATOR_NAMESPACESELECTOR
          value: {{ quote . }}
        {{- end }}
        - name: DAVIT_OPERATOR_LEADERELECTION_ENABLED
          value: {{ .Values.leaderElection | quote }}
        - name: DAVIT_OPERATOR_LEADERELECTION_LEASENAME
          value: {{ include "davit.name" . }}
        {{- if .Values.sharding }}
        - name: DAVIT_OPERATOR_SHARDING_ENABLED
          value: "true"
        {{- end }}
        {{- with .Values.explainPort }}
        - name: DAVIT_OPERATOR_EXPLAINPORT
          value: {{ int . | quote }}
        {{- end }}
        {{- if kindIs "bool" .Values.pacedRollouts }}
        - name: DAVIT_OPERATOR_ROLLOUT_PACED
          value: {{ .Values.pacedRollouts | quote }}
        {{- end }}
        {{- /* Server-side apply rejects a variable that is set twice, so an entry in .Values.env replaces this one. */}}
        {{- if not (contains "\"name\":\"DAVIT_OPERATOR_ROLLOUT_RELEASE\"" (toJson .Values.env)) }}
        - name: DAVIT_OPERATOR_ROLLOUT_RELEASE
          value: {{ list (include "davit.container" . | fromYaml).image .Values.configuration .Values.env .Values.javaOptions | toJson | sha256sum | trunc 16 | quote }}
        {{- end }}
        - name: MANAGEMENT_SERVER_PORT
          value: {{ .Values.managementPort | quote }}
        - name: MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED
          value: "true"
        {{- if include "davit.servesMetrics" . }}
        {{- include "davit.exposure" (list . "health,prometheus") | nindent 8 }}
        {{- end }}
        {{- with $webhooks }}
        - name: DAVIT_WEBHOOK_ENABLED
          value: {{ .enabled | quote }}
        - name: DAVIT_WEBHOOK_NAME
          value: {{ include "davit.clusterName" $ }}
        - name: DAVIT_WEBHOOK_SERVICE
          value: {{ include "davit.name" $ }}-webhook
        - name: DAVIT_WEBHOOK_PORT
          value: {{ .port | quote }}
        - name: DAVIT_WEBHOOK_CONVERSIONS
          value: {{ $.Values.crds.install | quote }}
        {{- if and .enabled .certManager.enabled }}
        - name: DAVIT_WEBHOOK_CERTIFICATES
          value: /etc/davit/webhook
        {{- end }}
        {{- end }}
        {{- /* Environment variables that the chart's custom templates compute from their own values. */}}
        {{- if .Files.Get "files/env.tpl" }}
        {{- tpl (.Files.Get "files/env.tpl") . | trim | nindent 8 }}
        {{- end }}
        {{- with .Values.configuration }}
        - name: SPRING_APPLICATION_JSON
          value: {{ toJson . | quote }}
        {{- end }}
        {{- with include "davit.monitoringEnv" . }}{{ nindent 8 . }}{{ end }}
        {{- with include "davit.egressEnv" . }}{{ nindent 8 . }}{{ end }}
        {{- with .Values.env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        ports:
        - name: management
          containerPort: {{ .Values.managementPort }}
        {{- with $webhooks }}
        - name: webhook
          containerPort: {{ .port }}
        {{- end }}
        {{- if $standalone }}
        - name: api
          containerPort: 6443
        {{- end }}
        {{- if .Values.probes }}
        startupProbe:
          httpGet:
            path: /actuator/health/liveness
            port: management
          periodSeconds: 2
          failureThreshold: 90
        livenessProbe:
          httpGet:
            path: /actuator/health/liveness
            port: management
          timeoutSeconds: 3
        readinessProbe:
          {{- if $converts }}
          # Conversion requests are routed only to ready pods, and the operator may need conversion to read its own resources.
          tcpSocket:
            port: webhook
          {{- else }}
          httpGet:
            path: /actuator/health/readiness
            port: management
          {{- end }}
          timeoutSeconds: 3
        {{- else if $standalone }}
        {{- include "davit.standalone.probes" . | nindent 8 }}
        {{- end }}
        resources: {{- toYaml .Values.resources | nindent 10 }}
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        {{- if $standalone }}{{ with include "davit.standalone.volumeMounts" . }}{{ nindent 8 . }}{{ end }}{{ end }}
        {{- with include "davit.trustedCAMount" . }}{{ nindent 8 . }}{{ end }}
        {{- with $webhooks }}
        {{- if and .enabled .certManager.enabled }}
        - name: webhook
          mountPath: /etc/davit/webhook
          readOnly: true
        {{- end }}
        {{- end }}
        {{- with .Values.volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
      - name: tmp
        emptyDir: {}
      {{- if $standalone }}{{ with include "davit.standalone.volumes" . }}{{ nindent 6 . }}{{ end }}{{ end }}
      {{- with include "davit.trustedCAVolume" . }}{{ nindent 6 . }}{{ end }}
      {{- with $webhooks }}
      {{- if and .enabled .certManager.enabled }}
      - name: webhook
        secret:
          secretName: {{ include "davit.clusterName" $ }}-webhook-tls
      {{- end }}
      {{- end }}
      {{- with .Values.volumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{- include "davit.topologySpreadConstraints" (list $ .) | nindent 6 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- if (.Values.podDisruptionBudget).enabled }}
---
{{ include "davit.podDisruptionBudget" . }}
{{- end }}
