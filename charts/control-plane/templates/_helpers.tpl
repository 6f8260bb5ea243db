{{- /* Each release is one cluster, and its objects are named after the release. A Service's name must start with a letter. */}}
{{- define "controlPlane.name" -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$" .Release.Name) }}
{{- fail "the release name is used as a Service name: it must start with a letter, have no dots, and have at most 52 characters" }}
{{- end }}
{{- .Release.Name }}
{{- end }}

{{- define "controlPlane.host" -}}
{{ include "controlPlane.name" . }}.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "controlPlane.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "controlPlane.labels" -}}
{{- mergeOverwrite (dict "app.kubernetes.io/version" (.Chart.AppVersion | replace "+" "_" | trunc 63))
  (.Values.global.commonLabels | default dict) (.Values.commonLabels | default dict)
  (include "controlPlane.selector" . | fromYaml) (dict "app.kubernetes.io/managed-by" .Release.Service) | toYaml }}
{{- end }}

{{- define "controlPlane.metadata" -}}
name: {{ include "controlPlane.name" . | quote }}
namespace: {{ .Release.Namespace | quote }}
labels: {{- include "controlPlane.labels" . | nindent 2 }}
{{- end }}
