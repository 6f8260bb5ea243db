# A BackupLocation in the release's namespace, created if spec is not empty. Helm never deletes it.
backupLocation:
  name: default
  # Such as {s3: {bucket: backups, secretRef: {name: s3-login}}}; see kubectl explain backuplocation.spec.
  spec: {}

# The spec of each Backup by its name, in the release's namespace. locationRef defaults to backupLocation.
# Helm never deletes one: set suspend to true, or remove it here and delete it with kubectl.
# schedules:
#   nightly:
#     schedule: "0 3 * * *"
#     sources: [{cluster: true}]
#     retention: 7
schedules: {}

# The pods that read and write the files of volumes. They run in the PVC's namespace, and use the image pull secrets of the same names there.
dataMover:
  image:
    # Follows global.imageRegistry. By default image.repository with the suffix -data-mover.
    repository: ""
    # By default the operator's tag.
    tag: ""
    digest: ""
  # The port of the operator's pod that restic connects to.
  port: 8445
  # Existing namespaces that deny egress by default. Each gets a NetworkPolicy that lets data movers reach that port.
  networkPolicyNamespaces: []
  # How many volumes one run copies at a time.
  parallelism: 3
  resources:
    requests:
      cpu: 10m
      memory: 32Mi
    limits:
      cpu: 500m
      memory: 256Mi
  podLabels: {}
  podAnnotations: {}
  # Not applied to a pod that must run on the node where its volume is mounted.
  nodeSelector: {}
  nodeAffinity: {}
  tolerations: []
  priorityClassName: ""
