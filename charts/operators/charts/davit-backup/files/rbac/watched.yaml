# BackupController; BackupLocationController; BackupRunController; BackupRunDeletionController; RestoreController
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# BackupLocationController
- apiGroups: [davit.io]
  resources: [backuplocations]
  verbs: [list, watch]
# BackupLocationController
- apiGroups: [davit.io]
  resources: [backuplocations/status]
  verbs: [patch]
# BackupRunDeletionController; BackupRunDeletionController, finished tasks
- apiGroups: [davit.io]
  resources: [backuprundeletions]
  verbs: [list, watch, patch]
# BackupRunDeletionController
- apiGroups: [davit.io]
  resources: [backuprundeletions/status]
  verbs: [patch]
# BackupController, @RbacRule; BackupController.next; BackupController.runs; BackupRunController; BackupRunController, finished tasks
- apiGroups: [davit.io]
  resources: [backupruns]
  verbs: [get, list, watch, create, patch, delete]
# BackupRunController
- apiGroups: [davit.io]
  resources: [backupruns/status]
  verbs: [patch]
# BackupController; ClusterBackupEngine, @RbacRule
- apiGroups: [davit.io]
  resources: [backups]
  verbs: [list, watch, patch]
# BackupController
- apiGroups: [davit.io]
  resources: [backups/status]
  verbs: [patch]
# BackupController, @RbacRule; BackupController.drill; BackupController.restores; RestoreController; RestoreController, finished tasks
- apiGroups: [davit.io]
  resources: [restores]
  verbs: [get, list, watch, create, patch, delete]
# RestoreController
- apiGroups: [davit.io]
  resources: [restores/status]
  verbs: [patch]
# StoredRunSynchronizer, @RbacRule
- apiGroups: [davit.io]
  resources: [storedruns]
  verbs: [list, create, update, delete]
