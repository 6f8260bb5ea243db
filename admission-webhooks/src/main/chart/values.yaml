policies:
  # What follows when an object breaks a policy: Audit, Warn or Deny. A policy's own action or binding comes first.
  action: Warn
  # Ready-made policies: true, false, or an action of its own.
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
  # Of ready-made policies: registries, labels (both with commas between them) and podSecurityVersion.
  parameters: {}
  # Your own policies, bindings, parameters and exceptions, by any name: --set-file policies.files.team=team.yaml
  files: {}
  # What your own policies match, for the scan, and their parameters in the cluster: [{apiGroups: [""], resources: [configmaps]}]
  reads: []

# What becomes of a write while the API server cannot ask: Ignore admits it, Fail refuses it until the watchdog acts.
failurePolicy: Ignore
# Never checked, beside kube-system, kube-node-lease and the release's own. Name those of the network and of whatever else pods need to start.
excludedNamespaces: []

# Judges the objects that exist already. Its reports stay in the memory of each replica.
scan:
  enabled: true
  interval: 1h
  maxResultsPerNamespace: 500
  maxResults: 10000

# Withdraws the webhooks when the API server has not reached them for its patience.
watchdog:
  enabled: true
  patience: 30s
  # It then starts while the network of pods is down. By default only with failurePolicy Fail.
  hostNetwork: null
  resources:
    requests:
      cpu: 10m
      memory: 256Mi
    limits:
      memory: 256Mi

webhooks:
  # false leaves only the scan.
  enabled: true
  port: 9443
  # By default the service makes its certificate itself, and renews it.
  certManager:
    enabled: false
    # By default an Issuer of the release's own.
    issuerRef: {}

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
  repository: davit-admission-webhooks
  # By default the chart's appVersion.
  tag: ""
  # Such as sha256:…; it takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

replicas: 2
# Of the Deployment. By default a new replica is ready before an old one stops.
strategy: {}
podDisruptionBudget:
  enabled: true
  # Set one of these. The default is maxUnavailable: 1.
  # minAvailable: 1
  # maxUnavailable: 1
priorityClassName: ""

# Further variables, such as those with a valueFrom.
env: []
javaOptions: -XX:MaxRAMPercentage=60

rbac:
  create: true

serviceAccount:
  create: true
  # By default the release's name.
  name: ""
  annotations: {}

managementPort: 8081

# Serves /actuator/prometheus on managementPort, with a Service and prometheus.io annotations.
metrics:
  enabled: true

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
    cpu: 200m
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
nodeSelector: {}
tolerations: []
affinity: {}
# By default the replicas prefer different nodes. A constraint without a labelSelector selects them.
topologySpreadConstraints: []

# Labels for every object and pod of the release. They never change a selector.
commonLabels: {}
# Further manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []
