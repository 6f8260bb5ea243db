{{- /* The parts of the pod of a standalone application. */}}

{{- /* Server-side apply rejects a variable that is set twice, so an entry in .Values.env replaces one of these. */}}
{{- define "davit.standalone.env" -}}
{{- $variables := dict "DAVIT_STANDALONE_ENABLED" (dict "value" "false") }}
{{- if (.Values.standalone).enabled }}
{{- $variables = include "davit.standalone.variables" . | fromYaml }}
{{- end }}
{{- range .Values.env }}
{{- $variables = omit $variables .name }}
{{- end }}
{{- $entries := list }}
{{- range $name, $source := $variables }}
{{- $entries = append $entries (set $source "name" $name) }}
{{- end }}
{{- with $entries }}{{ toYaml . }}{{ end }}
{{- end }}

{{- define "davit.standalone.variables" -}}
{{- $values := .Values.standalone }}
{{- $name := include "davit.name" . }}
{{- $host := printf "%s.%s" $name .Release.Namespace }}
{{- $hosts := list $name $host (printf "%s.svc" $host) (printf "%s.svc.%s" $host $values.clusterDomain) }}
{{- $packagedStore := (.Files.Get "files/standalone.yaml" | fromYaml).store -}}
DAVIT_STANDALONE_ENABLED: {value: "true"}
DAVIT_STANDALONE_ADVERTISEADDRESS: {valueFrom: {fieldRef: {fieldPath: status.podIP}}}
DAVIT_SERVER_ADDRESS: {value: 0.0.0.0}
DAVIT_SERVER_PORT: {value: "6443"}
DAVIT_SERVER_HOSTNAMES: {value: {{ concat $hosts $values.hostNames | join "," | quote }} }
DAVIT_SERVER_KUBECONFIG: {value: /tmp/kubeconfig}
{{- if ne $values.store "embedded" }}
# Proxies still send connections to a pod for a moment after its deletion.
DAVIT_STANDALONE_SHUTDOWNDELAY: {value: 5s}
{{- end }}
{{- if eq $values.store "postgresql" }}
DAVIT_SERVER_POSTGRESQL_ENABLED: {value: "true"}
{{- with $values.postgresql.url }}
SPRING_DATASOURCE_URL: {value: {{ quote . }} }
{{- end }}
{{- with $values.postgresql.username }}
SPRING_DATASOURCE_USERNAME: {value: {{ quote . }} }
{{- end }}
{{- range $variable, $secret := dict "SPRING_DATASOURCE_PASSWORD" $values.postgresql.password "DAVIT_SERVER_POSTGRESQL_PASSPHRASE" $values.postgresql.passphrase }}
{{- with $secret.key }}
{{ $variable }}: {valueFrom: {secretKeyRef: {name: {{ $secret.secretName | default $name | quote }}, key: {{ quote . }} } } }
{{- end }}
{{- end }}
{{- else }}
DAVIT_SERVER_DATA: {value: /var/lib/davit}
{{- if eq $packagedStore "postgresql" }}
DAVIT_SERVER_POSTGRESQL_ENABLED: {value: "false"}
{{- end }}
{{- if eq $values.store "etcd" }}
DAVIT_SERVER_ETCD_SERVERS: {value: {{ join "," $values.etcd.servers | quote }} }
{{- else if eq $packagedStore "etcd" }}
DAVIT_SERVER_ETCD_SERVERS: {value: ""}
{{- end }}
{{- end }}
{{- end }}

{{- /* Replaces davit.pod. A new volume belongs to root unless the pod has an fsGroup. With OnRootMismatch, another UID could not read the private files. */}}
{{- define "davit.standalone.pod" -}}
{{- $context := .Values.podSecurityContext | default dict }}
{{- if eq .Values.standalone.store "embedded" }}
{{- $context = mergeOverwrite (dict "fsGroup" 1000) $context }}
{{- end }}
{{- $values := set (omit .Values "podSecurityContext") "podSecurityContext" $context -}}
automountServiceAccountToken: {{ .Values.standalone.automountServiceAccountToken }}
enableServiceLinks: false
{{ include "davit.pod" (dict "Values" $values "Capabilities" .Capabilities) }}
{{- end }}

{{- /* For an application without Actuator's probes. */}}
{{- define "davit.standalone.probes" -}}
startupProbe:
  httpGet: {path: /livez, port: api, scheme: HTTPS}
  periodSeconds: 2
  timeoutSeconds: 3
  failureThreshold: 90
livenessProbe:
  httpGet: {path: /livez, port: api, scheme: HTTPS}
  timeoutSeconds: 15
  failureThreshold: 8
readinessProbe:
  httpGet: {path: /readyz, port: api, scheme: HTTPS}
  timeoutSeconds: 3
{{- end }}

{{- /* With etcd, each replica issues its own certificates beside the shared keys, so their directory must be writable. */}}
{{- define "davit.standalone.volumeMounts" -}}
{{- if ne .Values.standalone.store "postgresql" -}}
- {name: davit-data, mountPath: /var/lib/davit}
{{- end }}
{{- if eq .Values.standalone.store "etcd" }}
- {name: davit-pki, mountPath: /var/lib/davit/pki}
{{- range list "ca.crt" "ca.key" "front-proxy-ca.crt" "front-proxy-ca.key" "sa.key" "sa.pub" }}
- {name: davit-keys, mountPath: /var/lib/davit/pki/{{ . }}, subPath: {{ . }}, readOnly: true}
{{- end }}
{{- end }}
{{- end }}

{{- define "davit.standalone.volumes" -}}
{{- $values := .Values.standalone }}
{{- if eq $values.store "embedded" -}}
- name: davit-data
  persistentVolumeClaim:
    claimName: {{ $values.persistence.existingClaim | default (printf "%s-data" (include "davit.name" .)) | quote }}
{{- else if eq $values.store "etcd" -}}
- {name: davit-data, emptyDir: {}}
- {name: davit-pki, emptyDir: {}}
- name: davit-keys
  secret:
    secretName: {{ $values.etcd.keysSecretName | default (include "davit.name" .) | quote }}
    items:
    {{- range list "ca.crt" "ca.key" "front-proxy-ca.crt" "front-proxy-ca.key" "sa.key" "sa.pub" }}
    - {key: {{ . }}, path: {{ . }} }
    {{- end }}
{{- end }}
{{- end }}
