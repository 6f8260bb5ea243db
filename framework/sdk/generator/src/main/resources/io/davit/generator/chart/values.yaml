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
  repository: ${image}
  # Defaults to the chart's appVersion.
  tag: ""
  # Image digest (sha256:…). Takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 1
# Elect one active replica; the others stand by. Required for more than one replica.
leaderElection: true
# Divide the resources among the replicas instead of keeping all but one on standby. Requires leaderElection.
sharding: false
# The Deployment's update strategy. Defaults to RollingUpdate, or Recreate without leaderElection.
strategy: {}
podDisruptionBudget:
  enabled: false
  # Set one of these. The default is maxUnavailable: 1.
  # minAvailable: 1
  # maxUnavailable: 1

# Update a few resources at a time when a release restarts their pods, and halt if one does not become ready again.
# true, false, or auto to leave it to the application's property davit.operator.rollout.paced.
pacedRollouts: auto

# Namespaces to watch. Empty means all namespaces, which requires cluster-wide permissions.
watchNamespaces: []
# A label selector, such as team=shop. Resources are reconciled only in the namespaces that match it.
watchNamespaceSelector: ""

# Spring Boot configuration properties, as in application.yaml.
configuration: {}
# Additional environment variables. Entries may use valueFrom.
env: []
javaOptions: -XX:MaxRAMPercentage=50

crds:
  # Install the CRDs. If several releases share a cluster, enable this in only one of them.
  install: true
  # Names of CRDs to omit, because something else installs them.
  exclude: []

rbac:
  create: true
  # Adds the CRDs in files/rbac/aggregated.yaml to the built-in roles view, edit and admin.
  aggregate: true

serviceAccount:
  create: true
  # Defaults to a name derived from the release name.
  name: ""
  annotations: {}

# Enable the Spring Boot Actuator health probes. Requires a web server in the application.
probes: ${probes}
managementPort: 8081

# The loopback port on which davit explain reads the recent reconciles, through a port forward. 0 disables it.
explainPort: 9471

# Serves /actuator/prometheus on managementPort, with a Service and prometheus.io annotations. Needs io.micrometer:micrometer-registry-prometheus.
metrics:
  enabled: ${metrics}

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
  guideUrl: ${guideUrl}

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
    cpu: 50m
    memory: ${memoryRequest}
  limits:
    memory: ${memoryLimit}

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
volumes: []
volumeMounts: []
nodeSelector:
  kubernetes.io/os: linux
tolerations: []
affinity: {}
# A constraint without a labelSelector selects the operator's pods.
topologySpreadConstraints: []
priorityClassName: ""

# Labels for every object and pod of the release. They never change a selector.
commonLabels: {}
# Additional manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []
