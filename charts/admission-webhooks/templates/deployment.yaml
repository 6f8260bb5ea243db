{{- $name := include "davit.name" . }}
{{- $webhooks := .Values.webhooks }}
{{- $certManager := and $webhooks.enabled $webhooks.certManager.enabled }}
{{- range $policy, $parameter := dict "image-registries" "registries" "required-labels" "labels" }}
{{- if and (get $.Values.policies.ready $policy) (not (get $.Values.policies.parameters $parameter)) }}
{{- fail (printf "the policy %s needs policies.parameters.%s" $policy $parameter) }}
{{- end }}
{{- end }}
{{- $admission := dict "action" .Values.policies.action "ready" .Values.policies.ready "parameters" .Values.policies.parameters
  "directory" "/etc/davit/policies" "failure-policy" (include "davit.failurePolicy" .) "scan" .Values.scan
  "resources" (not (empty (include "davit.policyResources" .))) "allow-existing-violations" (.Values.policies.allowExistingViolations | default false) }}
{{- $webhook := dict "enabled" $webhooks.enabled "name" (include "davit.clusterName" .) "service" (printf "%s-webhook" $name) "port" $webhooks.port
  "interval" "10s" "excluded-namespaces" .Values.excludedNamespaces "watchdog" true }}
{{- if $certManager }}
{{- $_ := set $webhook "certificates" "/etc/davit/webhook" }}
{{- end }}
{{- if (.Values.imageVerification).registries }}
{{- $_ := set $admission "image-verification" .Values.imageVerification }}
{{- end }}
{{- $spread := list (dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "ScheduleAnyway") -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    {{- with .Values.strategy }}
    {{- toYaml . | nindent 4 }}
    {{- else }}
    # A replica with an invalid policy fails to start, so the old replicas keep running.
    rollingUpdate:
      {{- /* On the host network, there may be no node with free ports for an additional replica. */}}
      maxUnavailable: {{ empty .Values.hostNetwork | ternary 0 1 }}
      maxSurge: 1
    {{- end }}
  selector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "davit.labelsWith" (list . .Values.podLabels) | nindent 8 }}
      annotations:
        checksum/policies: {{ toJson .Values.policies.files | sha256sum }}
        {{- with include "davit.podAnnotations" . | fromYaml }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "davit.serviceAccount" . }}
      {{- if .Values.hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      {{- include "davit.pod" . | nindent 6 }}
      containers:
      - name: service
        {{- include "davit.container" . | nindent 8 }}
        env:
        - name: JAVA_TOOL_OPTIONS
          value: {{ .Values.javaOptions | quote }}
        {{- if .Values.hostNetwork }}
        # Identifies the replica among the Service's endpoints, and would be the node's name.
        - name: HOSTNAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        {{- end }}
        - name: SERVER_PORT
          value: {{ .Values.managementPort | quote }}
        {{- include "davit.exposure" (list . (empty (include "davit.servesMetrics" .) | ternary "health" "health,prometheus")) | nindent 8 }}
        - name: SPRING_APPLICATION_JSON
          value: {{ dict "davit" (dict "admission" $admission "webhook" $webhook) | toJson | quote }}
        {{- with include "davit.monitoringEnv" . }}{{ nindent 8 . }}{{ end }}
        {{- with include "davit.egressEnv" . }}{{ nindent 8 . }}{{ end }}
        {{- with .Values.env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        ports:
        - name: management
          containerPort: {{ .Values.managementPort }}
        - name: webhook
          containerPort: {{ $webhooks.port }}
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
        # The port opens once policies, parameters and the certificate are loaded. The connectivity check that follows needs a ready pod.
        readinessProbe:
          tcpSocket:
            port: {{ ternary "webhook" "management" $webhooks.enabled }}
          periodSeconds: 2
        resources: {{- toYaml .Values.resources | nindent 10 }}
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        {{- with include "davit.trustedCAMount" . }}{{ nindent 8 . }}{{ end }}
        - name: policies
          mountPath: /etc/davit/policies
          readOnly: true
        {{- if $certManager }}
        - name: webhook
          mountPath: /etc/davit/webhook
          readOnly: true
        {{- end }}
      volumes:
      - name: tmp
        emptyDir: {}
      {{- with include "davit.trustedCAVolume" . }}{{ nindent 6 . }}{{ end }}
      - name: policies
        configMap:
          name: {{ include "davit.policyFilesName" . }}
      {{- if $certManager }}
      - name: webhook
        secret:
          secretName: {{ include "davit.clusterName" . }}-webhook-tls
      {{- end }}
      topologySpreadConstraints: {{- include "davit.topologySpreadConstraints" (list . (.Values.topologySpreadConstraints | default $spread)) | nindent 6 }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- if dig "enabled" true (.Values.podDisruptionBudget | default dict) }}
---
{{ include "davit.podDisruptionBudget" . }}
{{- end }}
