{{- /* The release name, combined with the chart name unless it already contains it. */}}
{{- define "davit.name" -}}
{{- $name := ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) (contains .Chart.Name .Release.Name) }}
{{- $name | trunc 50 | trimSuffix "-" }}
{{- end }}

{{- /* The name of cluster-scoped objects, which must be unique among releases in all namespaces. */}}
{{- define "davit.clusterName" -}}
{{ .Release.Namespace }}-{{ include "davit.name" . }}
{{- end }}

{{- define "davit.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (ternary (include "davit.name" .) "default" .Values.serviceAccount.create) }}
{{- end }}

{{- define "davit.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ toYaml .Release.Name }}
{{- end }}

{{- /* Common labels replace neither the selector nor Helm's ownership label. */}}
{{- define "davit.labels" -}}
{{- $versions := dict "app.kubernetes.io/version" (.Chart.AppVersion | replace "+" "_" | trunc 63)
  "helm.sh/chart" (printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-") }}
{{- mergeOverwrite $versions (include "davit.commonLabels" . | fromYaml) (include "davit.selector" . | fromYaml)
  (dict "app.kubernetes.io/managed-by" .Release.Service) | toYaml }}
{{- end }}
