{{- if .Values.sharding }}
{{- fail "this operator does not support sharding, because it limits concurrent snapshots and recoveries in one process" }}
{{- end }}
{{- $mover := .Values.dataMover | default dict }}
{{- $own := $mover.image | default dict }}
{{- $image := $own.repository | default "davit-backup-data-mover" }}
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
{{- if or $own.repository (.Values.global).imageRegistry }}
- name: DAVIT_ETCDSNAPSHOT_DATAMOVER_IMAGE
  value: {{ quote $image }}
{{- end }}
{{- with $secrets }}
- name: DAVIT_ETCDSNAPSHOT_DATAMOVER_IMAGEPULLSECRETS
  value: {{ join "," . | quote }}
{{- end }}
- name: DAVIT_ETCDSNAPSHOT_DATAMOVER_PODTEMPLATE
  value: {{ omit $mover "image" "resources" | toJson | quote }}
{{- range $kind, $quantities := $mover.resources }}
{{- $pairs := list }}
{{- range $name, $quantity := $quantities }}
{{- $pairs = append $pairs (printf "%s=%v" $name $quantity) }}
{{- end }}
- name: DAVIT_ETCDSNAPSHOT_DATAMOVER_{{ upper $kind }}
  value: {{ join "," $pairs | quote }}
{{- end }}
