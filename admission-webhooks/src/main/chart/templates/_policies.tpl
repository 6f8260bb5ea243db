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

{{- /* The install notes on enforcement, which a parent chart also shows. */}}
{{- define "davit.enforcementNotes" -}}
{{- if .Values.webhooks.enabled }}

To verify that the API server calls the policy webhooks:

  helm test {{ .Release.Name }} --namespace {{ .Release.Namespace }}
{{ if .Values.failClosed }}
Policies fail closed: while no replica responds, writes that a Deny policy could reject are rejected. To admit them until a replica responds again:

  kubectl patch mutatingwebhookconfiguration,validatingwebhookconfiguration {{ include "davit.clusterName" . }} --type merge --patch '{"webhooks": null}'
{{- else }}
Policies fail open. For security policies, set failClosed=true.
{{- if eq .Values.failurePolicy "Ignore" }}
While no replica responds, writes are admitted unchecked.
{{- end }}
{{- if .Values.watchdog.enabled }}
The watchdog unregisters the webhooks if no replica responds for {{ .Values.watchdog.patience }}, even with failurePolicy Fail.
{{- end }}
{{- end }}
{{- end }}
{{- end }}
