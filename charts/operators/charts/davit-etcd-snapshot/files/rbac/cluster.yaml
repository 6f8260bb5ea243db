# EtcdSnapshotController, @RbacRule
- apiGroups: ['']
  resources: [namespaces]
  resourceNames: [kube-system]
  verbs: [list]
# EtcdSnapshotController, @RbacRule
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# EtcdSnapshotController, @RbacRule
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [davit-cluster-identity]
  verbs: [get, update]
# EtcdSnapshotScheduleController, @RbacRule
- apiGroups: [davit.io]
  resources: [etcdsnapshots]
  verbs: [connect]
