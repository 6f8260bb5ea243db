{{- /* Not empty if the cluster's policy resources are evaluated. Those who manage RBAC themselves must opt in. */}}
{{- define "davit.policyResources" -}}
{{- if ternary .Values.policies.resources .Values.rbac.create (kindIs "bool" .Values.policies.resources) }}true{{ end }}
{{- end }}

{{- /* Not empty if the scan stores its reports in the cluster. */}}
{{- define "davit.policyReports" -}}
{{- if and .Values.scan.enabled .Values.scan.policyReports }}true{{ end }}
{{- end }}

{{- /* The name of the ConfigMap with the policy files, which changes with them. */}}
{{- define "davit.policyFilesName" -}}
{{ include "davit.name" . }}-policies{{ with .Values.policies.files }}-{{ toJson . | sha256sum | trunc 10 }}{{ end }}
{{- end }}

{{- /* Earlier releases have failClosed beside a default of Ignore, and an upgrade that reuses their values must not fail open. */}}
{{- define "davit.failurePolicy" -}}
{{ empty .Values.failClosed | ternary .Values.failurePolicy "Fail" }}
{{- end }}

{{- /* The install notes on enforcement, which a parent chart also shows. */}}
{{- define "davit.enforcementNotes" -}}
{{- if .Values.webhooks.enabled }}

To verify that the API server calls the policy webhooks:

  helm test {{ .Release.Name }} --namespace {{ .Release.Namespace }}
{{ if eq (include "davit.failurePolicy" .) "Fail" }}
While no replica responds, writes that match a Deny policy or a mutating policy are rejected, unless its failurePolicy is Ignore. To admit them until a replica responds again:

  kubectl patch mutatingwebhookconfiguration,validatingwebhookconfiguration {{ include "davit.clusterName" . }} --type merge --patch '{"webhooks": null}'
{{- else }}
While no replica responds, all writes are admitted unchecked. To let each policy decide, set failurePolicy=Fail.
{{- end }}
{{- end }}
{{- end }}
