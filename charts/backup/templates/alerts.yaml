{{- if .Values.alerts.enabled }}
{{- $alerts := .Values.alerts }}
{{- $installation := include "davit.installation" . }}
{{- $guide := $alerts.guideUrl | default "src-docs/guide" | trimSuffix "/" }}
{{- /* Prometheus evaluates these three. */}}
{{- $resource := "The {{ $labels.kind }} {{ with $labels.resource_namespace }}{{ . }}/{{ end }}{{ $labels.resource_name }}" }}
{{- $explain := "davit explain {{ $labels.kind | toLower }}/{{ $labels.resource_name }}{{ with $labels.resource_namespace }} -n {{ . }}{{ end }}" }}
{{- $reason := "{{ with printf `topk(1, davit_operator_resource_not_ready_seconds{kind=%q, resource_namespace=%q, resource_name=%q})` $labels.kind $labels.resource_namespace $labels.resource_name | query }} ({{ . | first | label `reason` }}){{ end }}" }}
{{- $text := .Files.Get "files/monitoring/alerts.yaml"
  | replace "${replicas}" (printf "davit_operator_info{installation=%q}" $installation)
  | replace "${installation}" $installation
  | replace "${resource}" $resource | replace "${explain}" $explain | replace "${notReadyReason}" $reason
  | replace "${ignoredKinds}" (.Files.Get "files/monitoring/ignored-kinds.yaml" | fromYamlArray | join "|")
  | replace "${stalledSeconds}" (dig "stalledSeconds" 300 $alerts | int | toString)
  | replace "${notReadySeconds}" (dig "notReadySeconds" 900 $alerts | int | toString)
  | replace "${deletionSeconds}" (dig "deletionSeconds" 900 $alerts | int | toString)
  | replace "${guide}" $guide }}
{{- $disabled := $alerts.disabled | default list }}
{{- if not (.Values.webhooks).enabled }}
{{- $disabled = concat $disabled (list "OperatorWebhookFailing" "OperatorWebhookNotRegistered") }}
{{- end }}
{{- $rules := list }}
{{- range fromYamlArray $text }}
{{- if not (has .alert $disabled) }}
{{- /* By default, an AlertmanagerConfig receives only the alerts of its own namespace. */}}
{{- $labels := mergeOverwrite (dict "namespace" $.Release.Namespace) (.labels | default dict) ($alerts.ruleLabels | default dict) (dict "installation" $installation) }}
{{- $rules = append $rules (set . "labels" $labels) }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labelsWith" (list . .Values.alerts.labels) | nindent 4 }}
spec:
  groups:
  - name: davit.io/operator
    rules: {{- toYaml $rules | nindent 4 }}
  {{- range $path, $text := .Files.Glob "files/alerts/*.yaml" }}
  {{- $.Files.Get $path | replace "${guide}" $guide | replace "${releaseNamespace}" $.Release.Namespace | trim | nindent 2 }}
  {{- end }}
{{- end }}
