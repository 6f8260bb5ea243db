# HpaController, @RbacRule
- apiGroups: [metrics.k8s.io]
  resources: [pods]
  verbs: [list]
