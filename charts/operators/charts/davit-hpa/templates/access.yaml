{{- /* The release that installs the CRD also installs its admission policy, which requires Kubernetes 1.30. */}}
{{- if and (.Values.crds).install (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}
{{ include "davit.labeled" (list . (.Files.Get "files/policies/access.yaml")) }}
{{- end }}
