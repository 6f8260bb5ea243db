{{- if (.Values.standalone).enabled }}
{{- $values := .Values.standalone }}
{{- $name := include "davit.name" . }}
{{- $labels := include "davit.labels" . }}
{{- $several := gt (int .Values.replicas) 1 }}
{{- if and (eq $values.store "embedded") $several }}
{{- fail "multiple replicas require a shared store: set standalone.store to postgresql or etcd" }}
{{- else if and (eq $values.store "embedded") (eq ((.Values.strategy).type | default "") "RollingUpdate") }}
{{- fail "a rolling update requires a shared store: set standalone.store to postgresql or etcd" }}
{{- else if and (eq $values.store "etcd") (not $values.etcd.servers) }}
{{- fail "standalone.store is etcd: set standalone.etcd.servers" }}
{{- else if and (ne $values.store "postgresql") $values.postgresql.url }}
{{- fail (printf "standalone.postgresql.url is set, but standalone.store is %s: set it to postgresql" $values.store) }}
{{- else if and (ne $values.store "etcd") $values.etcd.servers }}
{{- fail (printf "standalone.etcd.servers is set, but standalone.store is %s: set it to etcd" $values.store) }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
  {{- with $values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $values.service.type }}
  selector: {{- include "davit.selector" . | nindent 4 }}
  ports:
  - name: https
    port: {{ $values.service.port }}
    targetPort: api
  {{- with $values.service.extraPorts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- if and (eq $values.store "embedded") (not $values.persistence.existingClaim) }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-data
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  {{- with $values.persistence.storageClassName }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ quote $values.persistence.size }}
{{- end }}
{{- if and $several $values.podDisruptionBudget (not (.Values.podDisruptionBudget).enabled) }}
---
{{ include "davit.podDisruptionBudget" . }}
{{- end }}
{{- if (.Values.networkPolicy).enabled }}
{{- $replicas := list (dict "podSelector" (dict "matchLabels" (include "davit.selector" . | fromYaml))) }}
---
# Adds the clients, and the replicas' calls to each other, to the release's other policy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-api
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - {port: 6443, protocol: TCP}
    {{- range $values.service.extraPorts }}
    - {port: {{ .targetPort | default .port }}, protocol: {{ .protocol | default "TCP" }} }
    {{- end }}
    from: {{- $values.clientsFrom | default (list (dict "podSelector" dict)) | toYaml | nindent 4 }}
  - ports: [{port: 6443, protocol: TCP}]
    from: {{- toYaml $replicas | nindent 4 }}
  egress:
  - ports: [{port: 6443, protocol: TCP}]
    to: {{- toYaml $replicas | nindent 4 }}
{{- end }}
{{- end }}
