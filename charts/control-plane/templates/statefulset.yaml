{{- $name := include "controlPlane.name" . }}
{{- $host := include "controlPlane.host" . }}
{{- $pullSecrets := list }}
{{- range concat (.Values.global.imagePullSecrets | default list) (.Values.imagePullSecrets | default list) }}
{{- $pullSecrets = append $pullSecrets (ternary (dict "name" .) . (kindIs "string" .)) }}
{{- end }}
{{- $tag := .Values.image.tag | default (empty .Values.image.digest | ternary .Chart.AppVersion "") }}
{{- $names := concat (list $name (printf "%s.%s" $name .Release.Namespace) $host (printf "%s.%s" $host .Values.clusterDomain)) .Values.tlsSans -}}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "controlPlane.metadata" . | nindent 2 }}
spec:
  # The embedded store supports only one server.
  replicas: 1
  serviceName: {{ $name | quote }}
  selector:
    matchLabels: {{- include "controlPlane.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- mergeOverwrite (include "controlPlane.labels" . | fromYaml) (.Values.podLabels | default dict) (include "controlPlane.selector" . | fromYaml) | toYaml | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ $name | quote }}
      enableServiceLinks: false
      {{- with uniq $pullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- with .Values.priorityClassName | default .Values.global.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      securityContext: {{- include "davit.podSecurityContext" . | nindent 8 }}
      containers:
      - name: davit
        image: "{{ with .Values.global.imageRegistry }}{{ . }}/{{ end }}{{ .Values.image.repository }}{{ with $tag }}:{{ . }}{{ end }}{{ with .Values.image.digest }}@{{ . }}{{ end }}"
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args:
        - up
        - --bind-address=0.0.0.0
        - --nodes={{ .Values.nodes }}
        # Users of the virtual cluster must not be able to open ports on the pod.
        - --load-balancer-range=none
        - {{ printf "--tls-san=%s" (join "," $names) | quote }}
        - --kubeconfig-secret={{ $name }}-kubeconfig
        - --kubeconfig-secret-server={{ .Values.kubeconfig.server | default (printf "https://%s:%d" $host (int .Values.service.port)) }}
        {{- range .Values.extraArgs }}
        - {{ . | quote }}
        {{- end }}
        env:
        - name: DAVIT_JAVA_OPTIONS
          value: {{ .Values.javaOptions | quote }}
        {{- with include "davit.egressEnv" . }}{{ nindent 8 . }}{{ end }}
        {{- with .Values.env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        ports:
        - name: https
          containerPort: 6443
        startupProbe:
          httpGet: {path: /livez, port: https, scheme: HTTPS}
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 300
        livenessProbe:
          httpGet: {path: /livez, port: https, scheme: HTTPS}
          timeoutSeconds: 15
          failureThreshold: 8
        readinessProbe:
          httpGet: {path: /readyz, port: https, scheme: HTTPS}
          periodSeconds: 2
          timeoutSeconds: 5
        resources: {{- toYaml .Values.resources | nindent 10 }}
        securityContext: {{- toYaml .Values.securityContext | nindent 10 }}
        volumeMounts:
        - name: data
          mountPath: /var/lib/davit
        - name: tmp
          mountPath: /tmp
        {{- with include "davit.trustedCAMount" . }}{{ nindent 8 . }}{{ end }}
        {{- with .Values.volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
      - name: tmp
        emptyDir: {}
      {{- with include "davit.trustedCAVolume" . }}{{ nindent 6 . }}{{ end }}
      {{- if not .Values.persistence.enabled }}
      - name: data
        emptyDir: {}
      {{- end }}
      {{- with .Values.volumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      {{- $clusters := dict "matchLabels" (dict "app.kubernetes.io/name" $.Chart.Name) }}
      topologySpreadConstraints:
      {{- range . }}
      - {{ set (deepCopy .) "labelSelector" (dig "labelSelector" $clusters .) | toJson }}
      {{- end }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
  {{- if .Values.persistence.enabled }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .Values.persistence.whenDeleted }}
  volumeClaimTemplates:
  # With the defaults, because server-side apply compares this list as a whole.
  - apiVersion: v1
    kind: PersistentVolumeClaim
    status: {phase: Pending}
    metadata:
      name: data
    spec:
      volumeMode: Filesystem
      accessModes: [ReadWriteOnce]
      {{- with .Values.persistence.storageClassName }}
      storageClassName: {{ . | quote }}
      {{- end }}
      resources:
        requests:
          storage: {{ .Values.persistence.size }}
  {{- end }}
