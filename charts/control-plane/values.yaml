global:
  # What comes before the name of the image, such as registry.example.com/davit.
  imageRegistry: ""
  # Added to imagePullSecrets. Names, or objects with a name.
  imagePullSecrets: []
  # Used where priorityClassName is empty.
  priorityClassName: ""
  # Merged with commonLabels.
  commonLabels: {}

image:
  repository: davit
  # By default the chart's appVersion.
  tag: ""
  # Such as sha256:…; it takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Simulated nodes. With 0, pods of the virtual cluster stay Pending.
nodes: 1
# Further flags of davit up, such as --keep-history=1h.
extraArgs: []
# Further variables, such as those with a valueFrom.
env: []
javaOptions: -XX:MaxRAMPercentage=60

service:
  type: ClusterIP
  port: 443
  annotations: {}
# The domain of the cluster around, for the Service's name in the certificate.
clusterDomain: cluster.local
# Further names and addresses for the certificate, such as a load balancer's.
tlsSans: []

kubeconfig:
  # The server in the Secret with the administrator's kubeconfig. By default the Service; another host must be in tlsSans.
  server: ""

persistence:
  # false loses objects and certificates with the pod.
  enabled: true
  size: 5Gi
  # By default the cluster's default class.
  storageClassName: ""
  # What becomes of the volume with helm uninstall: Retain or Delete.
  whenDeleted: Retain

networkPolicy:
  # Only the peers in from may connect; by default, the pods of the release's namespace.
  enabled: false
  from:
  - podSelector: {}

resources:
  requests:
    cpu: 100m
    memory: 1Gi
  limits:
    memory: 1Gi

podSecurityContext:
  runAsNonRoot: true
  # null where the cluster chooses them, as OpenShift does.
  runAsUser: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

priorityClassName: ""
podLabels: {}
podAnnotations: {}
volumes: []
volumeMounts: []
nodeSelector: {}
tolerations: []
affinity: {}
# A constraint without a labelSelector spreads the virtual clusters of the namespace.
topologySpreadConstraints: []

# Labels for every object and pod of the release. They never change a selector.
commonLabels: {}
# Further manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []
