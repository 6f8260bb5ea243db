global:
  # Registry prefix for the image, such as registry.example.com/davit.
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
  repository: davit
  # Defaults to the chart's appVersion.
  tag: ""
  # Image digest (sha256:…). Takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Simulated nodes. With 0, pods of the virtual cluster stay Pending.
nodes: 1
# Additional flags for davit up, such as --keep-history=1h.
extraArgs: []
# Additional environment variables. Entries may use valueFrom.
env: []
javaOptions: -XX:MaxRAMPercentage=60

service:
  type: ClusterIP
  port: 443
  annotations: {}
# The host cluster's DNS domain, for the Service's name in the certificate.
clusterDomain: cluster.local
# Additional host names and IP addresses for the certificate, such as a load balancer's.
tlsSans: []

kubeconfig:
  # The server URL in the admin kubeconfig Secret. Defaults to the Service; any other host must be listed in tlsSans.
  server: ""

persistence:
  # If false, objects and certificates are lost when the pod is deleted.
  enabled: true
  size: 5Gi
  # Defaults to the cluster's default StorageClass.
  storageClassName: ""
  # What happens to the volume on helm uninstall: Retain or Delete.
  whenDeleted: Retain

networkPolicy:
  # Only the peers in from may connect; by default, the pods of the release's namespace.
  enabled: false
  from:
  - podSelector: {}
  # If not empty, the pod can reach only DNS and what these rules allow. They must include the host cluster's API server.
  egress: []

resources:
  requests:
    cpu: 100m
    memory: 1Gi
  limits:
    memory: 1Gi

podSecurityContext:
  runAsNonRoot: true
  # The ID 1000 is omitted with global.assignedUIDs.
  runAsUser: 1000
  # With fsGroupChangePolicy OnRootMismatch, another runAsUser could not read the private files.
  fsGroup: 1000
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
nodeSelector:
  kubernetes.io/os: linux
tolerations: []
affinity: {}
# A constraint without a labelSelector spreads the virtual clusters of the namespace.
topologySpreadConstraints: []

# Labels for every object and pod of the release. They never change a selector.
commonLabels: {}
# Additional manifests, as objects or strings. They are not evaluated as templates.
extraObjects: []
