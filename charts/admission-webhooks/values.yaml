policies:
  # The default action on a policy violation: Audit, Warn or Deny. A policy's own action or binding takes precedence.
  action: Warn
  # Built-in policies: true, false, or an action that overrides the default.
  ready:
    cluster-admin-bindings: true
    escalating-rights: true
    external-addresses: true
    host-access: false
    image-digests: false
    image-registries: false
    image-tags: true
    ingress-certificates: true
    ingress-hosts: false
    memory-limits: true
    passwords-in-manifests: true
    pod-security-baseline: true
    pod-security-restricted: false
    priority-classes: false
    readiness-probes: true
    required-labels: false
    resource-requests: true
    several-replicas: true
    wildcard-rights: true
  # Parameters of the built-in policies: registries, labels (both comma-separated) and podSecurityVersion.
  parameters: {}
  # Your own policies, bindings, parameters and exceptions, under any key: --set-file policies.files.team=team.yaml
  files: {}
  # Resources that the service may read, to scan what your own policies match and to load their parameters and lookups: [{apiGroups: [""], resources: [configmaps]}]
  # An entry with a namespace grants access only there.
  reads: []
  # Evaluate the cluster's ValidatingPolicy, MutatingPolicy and PolicyException resources. Defaults to rbac.create.
  resources: null
  # Admit an update whose violations the object already had, unless the policy's davit.io/allow-existing-violations annotation is "false".
  allowExistingViolations: false

# Access to container registries, for policies with verifyImages.
imageVerification:
  # The only hosts that are contacted, including those to which a registry refers for tokens and blobs: [ghcr.io, "*.githubusercontent.com"]
  # The prefix http:// turns TLS off.
  registries: []
  # Names of pull secrets in the release's namespace, which are used for all pods.
  pullSecrets: []
  # Also use each pod's imagePullSecrets. This lets the service get every Secret and ServiceAccount in the cluster.
  podPullSecrets: false
  # PEM certificates to trust in addition to the public CAs: --set-file imageVerification.caBundle=ca.crt
  caBundle: ""
  # How long a digest remains verified without contacting its registry.
  cacheTtl: 1h
  # How long a review waits for its images to be verified, at most 20s. With any registries, the webhooks' timeout is slightly longer.
  timeout: 8s

crds:
  # Install and upgrade the CRDs that policies.resources and scan.policyReports need. They are kept when the release is uninstalled.
  install: true
  # Names of CRDs to omit, because something else installs them.
  exclude: []

# What happens to a write while no replica responds. Fail leaves that to the failurePolicy of each policy that denies or mutates. Ignore admits every write.
failurePolicy: Fail
# Namespaces to exempt, in addition to kube-system, kube-node-lease and the release's own. Add those of anything that pods need in order to start.
excludedNamespaces: []

# Periodically evaluates existing objects. Each replica keeps its reports in memory.
scan:
  enabled: true
  interval: 1h
  maxResultsPerNamespace: 500
  maxResults: 10000
  # Also store the results as PolicyReports: one per namespace, with one result per workload and policy.
  policyReports: false

webhooks:
  # Set to false to run only the scan.
  enabled: true
  # The API server must reach the pods at this port. The firewall of a private GKE cluster allows 10250.
  port: 9443
  # Use cert-manager for the serving certificate. By default the service generates and renews its own.
  certManager:
    enabled: false
    # Defaults to an Issuer that the release creates.
    issuerRef: {}

# Run the replicas in the node's network, for an API server that cannot reach pod addresses, as on EKS with a custom CNI plugin.
# Each replica needs its own node, on which webhooks.port and managementPort are free.
hostNetwork: false

# Shared with a parent chart and its other subcharts.
global:
  # Registry prefix for image.repository, such as registry.example.com/team.
  imageRegistry: ""
  # Added to imagePullSecrets. Names, or objects with a name.
  imagePullSecrets: []
  # Used if priorityClassName is empty.
  priorityClassName: ""
  # Merged with commonLabels.
  commonLabels: {}
  # Whether the cluster assigns the pods' user and group IDs: true, false, or auto to detect OpenShift.
  assignedUIDs: auto
  # An HTTP proxy for connections that leave the cluster.
  egressProxy:
    # Such as http://proxy.example.com:3128.
    url: ""
    # For a URL with a password: a Secret that has it under the key url.
    secretName: ""
    # Domains, IP addresses and CIDRs to reach directly, besides the API server, .svc and .cluster.local.
    noProxy: []
  # A ConfigMap with PEM certificates to trust in addition to the public CAs. Pods read it when they start.
  trustedCA:
    configMapName: ""
    key: ca-bundle.crt

image:
  repository: davit-admission-webhooks
  # Defaults to the chart's appVersion.
  tag: ""
  # Image digest (sha256:…). Takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 2
# The Deployment's update strategy. By default a new replica is ready before an old one stops.
strategy: {}
podDisruptionBudget:
  enabled: true
  # Set one of these. The default is maxUnavailable: 1.
  # minAvailable: 1
  # maxUnavailable: 1
priorityClassName: ""

# Additional environment variables. Entries may use valueFrom.
env: []
javaOptions: -XX:MaxRAMPercentage=60

rbac:
  create: true

serviceAccount:
  create: true
  # Defaults to a name derived from the release name.
  name: ""
  annotations: {}

managementPort: 8081

# Serves /actuator/prometheus on managementPort, with a Service and prometheus.io annotations.
metrics:
  enabled: true

# Create a ServiceMonitor for the Prometheus Operator instead of the annotations.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}

# Create a PrometheusRule with the standard alerts and those in the chart's files/alerts. Requires the Prometheus Operator.
alerts:
  enabled: false
  labels: {}
  # The rest applies to the standard alerts. For how long a resource may be stalled, not ready, or in deletion:
  stalledSeconds: 300
  notReadySeconds: 900
  deletionSeconds: 900
  # Names of alerts to omit.
  disabled: []
  # Labels for each alert, such as team or severity.
  ruleLabels: {}
  # The directory with the Markdown files of Davit's guide, to which the alerts link.
  guideUrl: ""

# Create ConfigMaps with the standard dashboard and those in the chart's files/dashboards, for Grafana's sidecar to load.
dashboards:
  enabled: false
  labels:
    grafana_dashboard: "1"

networkPolicy:
  enabled: false
  # The peers that may reach managementPort. Defaults to the pods of the release's namespace.
  metricsFrom: []
  # The peers that may reach the webhooks, if there are any. Defaults to all, because the API server's source address differs among clusters.
  webhooksFrom: []
  # Additional ingress rules.
  ingress: []
  # If not empty, the pods can reach only DNS and what these rules allow. They must include the API server.
  egress: []

resources:
  requests:
    cpu: 200m
    memory: 256Mi
  limits:
    memory: 512Mi

podSecurityContext:
  runAsNonRoot: true
  # The ID 1000 is omitted with global.assignedUIDs.
  runAsUser: 1000
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

podLabels: {}
podAnnotations: {}
nodeSelector:
  kubernetes.io/os: linux
tolerations: []
affinity: {}
# By default the replicas prefer different nodes. A constraint without a labelSelector selects them.
topologySpreadConstraints: []

# Labels for every object and pod of the release. They never change a selector.
commonLabels: {}
# Additional manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []
