image:
  repository: ${image}
  # By default the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 1
# Of several replicas one acts, the others wait to take over. Without it there can be only one.
leaderElection: true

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

serviceAccount:
  create: true
  # By default the release's name.
  name: ""
  annotations: {}

# Probes of Spring Boot's actuator, which need a web server in the application.
probes: ${probes}
managementPort: 8081

# For the Prometheus operator. The application needs io.micrometer:micrometer-registry-prometheus.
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
