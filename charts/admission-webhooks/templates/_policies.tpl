{{- /* Not empty if the cluster's policy resources are evaluated. Those who manage RBAC themselves must opt in. */}}
{{- define "davit.policyResources" -}}
{{- if ternary .Values.policies.resources .Values.rbac.create (kindIs "bool" .Values.policies.resources) }}true{{ end }}
{{- end }}

{{- /* Not empty if the scan stores its reports in the cluster. */}}
{{- define "davit.policyReports" -}}
{{- if and .Values.scan.enabled .Values.scan.policyReports }}true{{ end }}
{{- end }}
