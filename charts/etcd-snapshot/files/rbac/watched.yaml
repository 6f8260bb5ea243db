# EtcdMaintenances; EtcdRestores; EtcdSnapshotSchedules; EtcdSnapshots
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# EtcdSnapshots, @RbacRule
- apiGroups: ['']
  resources: [secrets]
  verbs: [get, create]
# EtcdSnapshotSchedules.locations; EtcdSnapshots, @RbacRule; LocationStatusController, @RbacRule
- apiGroups: [davit.io]
  resources: [backuplocations]
  verbs: [get, list, watch]
# LocationStatusController, @RbacRule
- apiGroups: [davit.io]
  resources: [backuplocations/status]
  verbs: [patch]
# EtcdMaintenances
- apiGroups: [davit.io]
  resources: [etcdmaintenances]
  verbs: [list, watch]
# EtcdMaintenances
- apiGroups: [davit.io]
  resources: [etcdmaintenances/status]
  verbs: [patch]
# EtcdRestores
- apiGroups: [davit.io]
  resources: [etcdrestores]
  verbs: [list, watch]
# EtcdRestores
- apiGroups: [davit.io]
  resources: [etcdrestores/status]
  verbs: [patch]
# EtcdSnapshotSchedules, @RbacRule; EtcdSnapshotSchedules.next; EtcdSnapshotSchedules.snapshots; EtcdSnapshots
- apiGroups: [davit.io]
  resources: [etcdsnapshots]
  verbs: [get, list, watch, create, patch, delete]
# EtcdSnapshots
- apiGroups: [davit.io]
  resources: [etcdsnapshots/status]
  verbs: [patch]
# EtcdSnapshotSchedules
- apiGroups: [davit.io]
  resources: [etcdsnapshotschedules]
  verbs: [list, watch]
# EtcdSnapshotSchedules
- apiGroups: [davit.io]
  resources: [etcdsnapshotschedules/status]
  verbs: [patch]
