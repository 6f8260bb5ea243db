# EtcdSnapshots, @RbacRule
- apiGroups: ['']
  resources: [namespaces]
  resourceNames: [kube-system]
  verbs: [list]
# EtcdSnapshots, @RbacRule
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# EtcdSnapshots, @RbacRule
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [davit-cluster-identity]
  verbs: [get, update]
# EtcdSnapshotSchedules, @RbacRule
- apiGroups: [davit.io]
  resources: [etcdsnapshots]
  verbs: [connect]
