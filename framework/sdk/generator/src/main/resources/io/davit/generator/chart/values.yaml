# Shared with a parent chart and its other subcharts.
global:
  # Comes before image.repository, such as registry.example.com/team.
  imageRegistry: ""
  # Added to imagePullSecrets. Names, or objects with a name.
  imagePullSecrets: []
  # Used where priorityClassName is empty.
  priorityClassName: ""
  # Merged with commonLabels.
  commonLabels: {}

image:
  repository: ${image}
  # By default the chart's appVersion.
  tag: ""
  # Such as sha256:…; it takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 1
# Of several replicas one acts, the others wait to take over. Without it there can be only one.
leaderElection: true
# Of the Deployment. The default is RollingUpdate, or Recreate without leaderElection.
strategy: {}
podDisruptionBudget:
  enabled: false
  # Set one of these. The default is maxUnavailable: 1.
  # minAvailable: 1
  # maxUnavailable: 1

# Namespaces to watch. Empty for all; the operator then needs rights in the whole cluster.
watchNamespaces: []

# Settings of the application, as in its application.yaml.
configuration: {}
# Further variables, such as those with a valueFrom.
env: []
javaOptions: -XX:MaxRAMPercentage=50

crds:
  # Where several releases share a cluster, one of them installs the definitions.
  install: true

rbac:
  create: true
  # Adds the CRDs in files/rbac/aggregated.yaml to the built-in roles view, edit and admin.
  aggregate: true

serviceAccount:
  create: true
  # By default the release's name.
  name: ""
  annotations: {}

# Probes of Spring Boot's actuator, which need a web server in the application.
probes: ${probes}
managementPort: 8081

# Serves /actuator/prometheus on managementPort, with a Service and prometheus.io annotations. Needs io.micrometer:micrometer-registry-prometheus.
metrics:
  enabled: ${metrics}

# For the Prometheus operator, in place of the annotations.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}

# For the Prometheus operator, too: the alerts in the chart's files/alerts.
alerts:
  enabled: false
  labels: {}

# For Grafana's sidecar: a ConfigMap with each dashboard in the chart's files/dashboards.
dashboards:
  enabled: false
  labels:
    grafana_dashboard: "1"

resources:
  requests:
    cpu: 50m
    memory: 512Mi
  limits:
    memory: 512Mi

podSecurityContext:
  runAsNonRoot: true
  # null where the cluster chooses one, as OpenShift does.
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
nodeSelector: {}
tolerations: []
affinity: {}
# A constraint without a labelSelector selects the operator's pods.
topologySpreadConstraints: []
priorityClassName: ""

# Labels for every object and pod of the release. They never change a selector.
commonLabels: {}
# Further manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []
