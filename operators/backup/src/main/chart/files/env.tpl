{{- if .Values.sharding }}
{{- fail "this operator does not support sharding, because it limits concurrent backups in one process" }}
{{- end }}
{{- $mover := .Values.dataMover | default dict }}
{{- $own := $mover.image | default dict }}
{{- $image := $own.repository | default (printf "%s-data-mover" .Values.image.repository) }}
{{- with (.Values.global).imageRegistry }}
{{- $image = printf "%s/%s" . $image }}
{{- end }}
{{- $image = printf "%s:%s" $image ($own.tag | default .Values.image.tag | default .Chart.AppVersion | toString) }}
{{- with $own.digest }}
{{- $image = printf "%s@%s" $image . }}
{{- end }}
{{- $secrets := list }}
{{- range (include "davit.pod" . | fromYaml).imagePullSecrets }}
{{- $secrets = append $secrets .name }}
{{- end }}
- name: DAVIT_BACKUP_DATAMOVER_IMAGE
  value: {{ quote $image }}
{{- with $secrets }}
- name: DAVIT_BACKUP_DATAMOVER_IMAGEPULLSECRETS
  value: {{ join "," . | quote }}
{{- end }}
- name: DAVIT_BACKUP_DATAMOVER_PODTEMPLATE
  value: {{ omit $mover "image" "resources" "restic" "port" "networkPolicyNamespaces" "parallelism" | toJson | quote }}
- name: DAVIT_BACKUP_DATAMOVER_SERVERADDRESS
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
- name: DAVIT_BACKUP_DATAMOVER_SERVERPORT
  value: {{ $mover.port | default 8445 | quote }}
- name: DAVIT_BACKUP_DATAMOVER_PARALLELISM
  value: {{ $mover.parallelism | default 3 | quote }}
{{- range $kind, $quantities := $mover.resources }}
{{- $pairs := list }}
{{- range $name, $quantity := $quantities }}
{{- $pairs = append $pairs (printf "%s=%v" $name $quantity) }}
{{- end }}
- name: DAVIT_BACKUP_DATAMOVER_{{ upper $kind }}
  value: {{ join "," $pairs | quote }}
{{- end }}
