# EtcdMaintenanceController; EtcdRestoreController; EtcdSnapshotController; EtcdSnapshotScheduleController
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# EtcdSnapshotController, @RbacRule
- apiGroups: ['']
  resources: [secrets]
  verbs: [get, create]
# EtcdSnapshotController, @RbacRule; EtcdSnapshotScheduleController.locations; LocationStatusController, @RbacRule
- apiGroups: [davit.io]
  resources: [backuplocations]
  verbs: [get, list, watch]
# LocationStatusController, @RbacRule
- apiGroups: [davit.io]
  resources: [backuplocations/status]
  verbs: [patch]
# EtcdMaintenanceController
- apiGroups: [davit.io]
  resources: [etcdmaintenances]
  verbs: [list, watch]
# EtcdMaintenanceController
- apiGroups: [davit.io]
  resources: [etcdmaintenances/status]
  verbs: [patch]
# EtcdRestoreController; EtcdRestoreController, finished tasks
- apiGroups: [davit.io]
  resources: [etcdrestores]
  verbs: [list, watch, patch]
# EtcdRestoreController
- apiGroups: [davit.io]
  resources: [etcdrestores/status]
  verbs: [patch]
# EtcdSnapshotController; EtcdSnapshotController, finished tasks; EtcdSnapshotScheduleController, @RbacRule; EtcdSnapshotScheduleController.next; EtcdSnapshotScheduleController.snapshots
- apiGroups: [davit.io]
  resources: [etcdsnapshots]
  verbs: [get, list, watch, create, patch, delete]
# EtcdSnapshotController
- apiGroups: [davit.io]
  resources: [etcdsnapshots/status]
  verbs: [patch]
# EtcdSnapshotScheduleController
- apiGroups: [davit.io]
  resources: [etcdsnapshotschedules]
  verbs: [list, watch]
# EtcdSnapshotScheduleController
- apiGroups: [davit.io]
  resources: [etcdsnapshotschedules/status]
  verbs: [patch]
