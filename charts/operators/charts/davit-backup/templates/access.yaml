{{- /* If several releases share a cluster, the one that installs the CRDs also installs their admission policies. */}}
{{- if .Values.crds.install }}
{{ include "davit.labeled" (list . (.Files.Get "files/policies/access.yaml")) }}
{{- end }}
