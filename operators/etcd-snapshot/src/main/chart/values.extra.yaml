# A BackupLocation in the release's namespace, created if spec is not empty. Helm never deletes it.
backupLocation:
  name: etcd
  # Such as {s3: {bucket: backups, secretRef: {name: s3-login}}}; see kubectl explain backuplocation.spec.
  spec: {}

# The spec of each EtcdSnapshotSchedule by its name, in the release's namespace. locationRef defaults to backupLocation.
# Helm never deletes one: set suspend to true, or remove it here and delete it with kubectl.
# schedules:
#   main:
#     schedule: "0 * * * *"
#     etcd: {endpoints: ["https://10.0.0.1:2379"], secretRef: {name: etcd-client}}
schedules: {}

# The pods that write restored data into PVCs. They run in the PVC's namespace, and use the image pull secrets of the same names there.
dataMover:
  image:
    # Follows global.imageRegistry. By default davit-backup-data-mover if that is set, and otherwise BusyBox from Docker Hub.
    repository: ""
    # By default the operator's tag.
    tag: ""
    digest: ""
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
