{{- /* Of several releases in a cluster, the one that installs the definitions has the rules for them, too. */}}
{{- if .Values.crds.install }}
{{ include "davit.labeled" (list . (.Files.Get "files/policies/access.yaml")) }}
{{- end }}
