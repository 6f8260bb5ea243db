# BackupLocationController, @RbacRule
- apiGroups: ['']
  resources: [secrets]
  verbs: [create]
# ClusterBackupEngine, @RbacRule
- apiGroups: ['*']
  resources: ['*']
  verbs: [get, list]
# LocationGarbageCollector, @RbacRule
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create, update]
# ClusterBackupEngine, @RbacRule
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshotcontents]
  verbs: [create, patch, delete]
# ClusterBackupEngine, @RbacRule
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  verbs: [create, patch, delete]
