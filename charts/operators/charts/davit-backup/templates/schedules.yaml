{{- $objects := list }}
{{- $defaults := dict }}
{{- with (.Values.backupLocation).spec }}
{{- $name := $.Values.backupLocation.name | default "default" }}
{{- $objects = append $objects (dict "apiVersion" "davit.io/v1" "kind" "BackupLocation" "name" $name "spec" .) }}
{{- $defaults = dict "locationRef" (dict "name" $name) }}
{{- end }}
{{- range $name, $spec := .Values.schedules }}
{{- $objects = append $objects (dict "apiVersion" "davit.io/v1" "kind" "Backup" "name" $name "spec" (mergeOverwrite (deepCopy $defaults) $spec) "inactive" (dict "suspend" true)) }}
{{- end }}
{{- include "davit.customResources" (list . $objects) }}
