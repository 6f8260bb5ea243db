{{- /* OpenShift rejects IDs outside the namespace's range, and assigns those that are omitted. IDs other than the default are kept. */}}
{{- define "davit.podSecurityContext" -}}
{{- $context := .Values.podSecurityContext | default dict }}
{{- $assigned := (.Values.global).assignedUIDs }}
{{- if ternary $assigned (.Capabilities.APIVersions.Has "security.openshift.io/v1") (kindIs "bool" $assigned) }}
{{- range list "runAsUser" "fsGroup" }}
{{- if eq (toString (get $context .)) "1000" }}
{{- $context = omit $context . }}
{{- end }}
{{- end }}
{{- end }}
{{- toYaml $context }}
{{- end }}

{{- /* The variables for global.egressProxy and global.trustedCA. Server-side apply rejects duplicates, so an entry in .Values.env replaces one. */}}
{{- define "davit.egressEnv" -}}
{{- $variables := dict }}
{{- $proxy := (.Values.global).egressProxy | default dict }}
{{- if and $proxy.url $proxy.secretName }}
{{- fail "global.egressProxy: set url or secretName, not both" }}
{{- else if or $proxy.url $proxy.secretName }}
{{- $url := dict "value" $proxy.url }}
{{- with $proxy.secretName }}
{{- $url = dict "valueFrom" (dict "secretKeyRef" (dict "name" . "key" "url")) }}
{{- end }}
{{- /* The kubelet expands the API server's address. The last two are those of cloud credentials, for SDKs that read the variable themselves. */}}
{{- $direct := list "$(KUBERNETES_SERVICE_HOST)" ".svc" ".cluster.local" "localhost" "127.0.0.1" "169.254.169.254" "169.254.170.23" }}
{{- $variables = dict "HTTP_PROXY" $url "HTTPS_PROXY" $url "DAVIT_PROXY_FROM_ENVIRONMENT" (dict "value" "true")
  "NO_PROXY" (dict "value" (concat $direct ($proxy.noProxy | default list) | join ",")) }}
{{- end }}
{{- if ((.Values.global).trustedCA).configMapName }}
{{- $_ := set $variables "DAVIT_TRUSTED_CA_FILE" (dict "value" "/etc/davit/trusted-ca/ca-bundle.crt") }}
{{- end }}
{{- range .Values.env }}
{{- $variables = omit $variables .name }}
{{- end }}
{{- $entries := list }}
{{- range $name, $source := $variables }}
{{- $entries = append $entries (set (deepCopy $source) "name" $name) }}
{{- end }}
{{- with $entries }}{{ toYaml . }}{{ end }}
{{- end }}

{{- define "davit.trustedCAMount" -}}
{{- if ((.Values.global).trustedCA).configMapName -}}
- name: davit-trusted-ca
  mountPath: /etc/davit/trusted-ca
  readOnly: true
{{- end }}
{{- end }}

{{- define "davit.trustedCAVolume" -}}
{{- with ((.Values.global).trustedCA).configMapName -}}
- name: davit-trusted-ca
  configMap:
    name: {{ quote . }}
    items:
    - key: {{ $.Values.global.trustedCA.key | default "ca-bundle.crt" | quote }}
      path: ca-bundle.crt
{{- end }}
{{- end }}

{{- /* The rules of networkPolicy.egress and one for DNS, or else one that allows everything. OpenShift's DNS pods listen on 5353. */}}
{{- define "davit.egressRules" -}}
{{- with .Values.networkPolicy.egress -}}
- ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]
{{ toYaml . }}
{{- else -}}
- {}
{{- end }}
{{- end }}
