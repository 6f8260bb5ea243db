{{- /*
helm upgrade --reuse-values omits the defaults of values that the installed chart did not have. Read such values as (.Values.a).b.
*/}}

{{- /* Merges the chart's labels with additional ones. Takes (list $ labels). */}}
{{- define "davit.labelsWith" -}}
{{- $root := first . }}
{{- mergeOverwrite (include "davit.labels" $root | fromYaml) (last . | default dict) (include "davit.selector" $root | fromYaml) | toYaml }}
{{- end }}

{{- define "davit.commonLabels" -}}
{{- mergeOverwrite dict ((.Values.global).commonLabels | default dict) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{- /* Adds the common labels to the manifests of a plain file, without parsing it: Helm would round large integers. Takes (list $ text). */}}
{{- define "davit.labeled" -}}
{{- $labels := omit (include "davit.commonLabels" (first .) | fromYaml) "app.kubernetes.io/managed-by" }}
{{- $text := last . }}
{{- if not $labels }}
{{- $text }}
{{- else if contains "\n  labels:\n" $text }}
{{- $text | replace "\n  labels:\n" (printf "\n  labels:%s\n" (toYaml $labels | nindent 4)) }}
{{- else }}
{{- $text | replace "\nmetadata:\n" (printf "\nmetadata:\n  labels:%s\n" (toYaml $labels | nindent 4)) }}
{{- end }}
{{- end }}

{{- /* Pod spec fields shared by all pods of the release. */}}
{{- define "davit.pod" -}}
{{- $secrets := list }}
{{- range concat ((.Values.global).imagePullSecrets | default list) (.Values.imagePullSecrets | default list) }}
{{- $secrets = append $secrets (ternary (dict "name" .) . (kindIs "string" .)) }}
{{- end -}}
securityContext: {{- include "davit.podSecurityContext" . | nindent 2 }}
{{- with $secrets }}
imagePullSecrets: {{- uniq . | toYaml | nindent 0 }}
{{- end }}
{{- with .Values.priorityClassName | default (.Values.global).priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* Fields shared by all containers of the release. */}}
{{- define "davit.container" -}}
{{- $image := .Values.image.repository }}
{{- with (.Values.global).imageRegistry }}
{{- $image = printf "%s/%s" . $image }}
{{- end }}
{{- if or .Values.image.tag (not .Values.image.digest) }}
{{- $image = printf "%s:%s" $image (.Values.image.tag | default .Chart.AppVersion) }}
{{- end }}
{{- with .Values.image.digest }}
{{- $image = printf "%s@%s" $image . }}
{{- end -}}
image: {{ quote $image }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
{{- end }}

{{- /* A constraint without a labelSelector spreads the Deployment's own pods. Takes (list $ constraints). */}}
{{- define "davit.topologySpreadConstraints" -}}
{{- $own := dict "matchLabels" (include "davit.selector" (first .) | fromYaml) }}
{{- $constraints := list }}
{{- range last . }}
{{- $constraints = append $constraints (set (deepCopy .) "labelSelector" (dig "labelSelector" $own .)) }}
{{- end }}
{{- toYaml $constraints }}
{{- end }}

{{- /* Renders "true" if metrics are enabled, otherwise nothing. */}}
{{- define "davit.servesMetrics" -}}
{{- if or .Values.serviceMonitor.enabled (dig "enabled" (dig "probes" true .Values.AsMap) (.Values.metrics | default dict)) }}true{{ end }}
{{- end }}

{{- /* Identifies the release in its metrics, alerts and dashboard. */}}
{{- define "davit.installation" -}}
{{ .Release.Namespace }}/{{ include "davit.name" . }}
{{- end }}

{{- /* Set even without alerts.enabled, because a plain Prometheus loads the rules from a file. An entry in .Values.env replaces it. */}}
{{- define "davit.monitoringEnv" -}}
{{- $name := "DAVIT_OPERATOR_MONITORING_INSTALLATION" }}
{{- range .Values.env }}
{{- if eq .name $name }}
{{- $name = "" }}
{{- end }}
{{- end }}
{{- if $name -}}
- name: {{ $name }}
  value: {{ include "davit.installation" . | quote }}
{{- end }}
{{- end }}

{{- /* The prometheus.io scrape annotations, used when there is no ServiceMonitor. */}}
{{- define "davit.podAnnotations" -}}
{{- $annotations := dict }}
{{- if and (include "davit.servesMetrics" .) (not .Values.serviceMonitor.enabled) }}
{{- $annotations = dict "prometheus.io/scrape" "true" "prometheus.io/port" (int .Values.managementPort | toString) "prometheus.io/path" "/actuator/prometheus" }}
{{- end }}
{{- mergeOverwrite $annotations (.Values.podAnnotations | default dict) | toYaml }}
{{- end }}

{{- /* Server-side apply rejects a variable that is set twice, so an entry in .Values.env replaces this one. Takes (list $ endpoints). */}}
{{- define "davit.exposure" -}}
{{- $name := "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE" }}
{{- $endpoints := last . }}
{{- range (first .).Values.env }}
{{- if eq .name $name }}
{{- $endpoints = "" }}
{{- end }}
{{- end }}
{{- with $endpoints -}}
- name: {{ $name }}
  value: {{ . }}
{{- end }}
{{- end }}

{{- define "davit.podDisruptionBudget" -}}
{{- $budget := pick (.Values.podDisruptionBudget | default dict) "minAvailable" "maxUnavailable" "unhealthyPodEvictionPolicy" }}
{{- if and (hasKey $budget "minAvailable") (hasKey $budget "maxUnavailable") }}
{{- fail "podDisruptionBudget: set minAvailable or maxUnavailable, not both" }}
{{- else if not (or (hasKey $budget "minAvailable") (hasKey $budget "maxUnavailable")) }}
{{- $_ := set $budget "maxUnavailable" 1 }}
{{- end }}
{{- if and (not $budget.unhealthyPodEvictionPolicy) (semverCompare ">=1.27.0-0" .Capabilities.KubeVersion.Version) }}
{{- $_ := set $budget "unhealthyPodEvictionPolicy" "AlwaysAllow" }}
{{- end -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "davit.name" . }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{- include "davit.labels" . | nindent 4 }}
spec:
  {{- toYaml $budget | nindent 2 }}
  selector:
    matchLabels: {{- include "davit.selector" . | nindent 6 }}
{{- end }}
