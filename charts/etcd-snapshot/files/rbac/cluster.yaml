# EtcdSnapshots, @RbacRule
- apiGroups: ['']
  resources: [namespaces]
  resourceNames: [kube-system]
  verbs: [get]
# EtcdSnapshotSchedules, @RbacRule
- apiGroups: [davit.io]
  resources: [etcdsnapshots]
  verbs: [connect]
