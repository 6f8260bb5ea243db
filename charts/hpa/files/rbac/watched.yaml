# HpaController, @RbacRule
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# HpaController, @RbacRule
- apiGroups: ['']
  resources: [pods]
  verbs: [list, watch]
# HpaController, @RbacRule
- apiGroups: ['*']
  resources: ['*/scale']
  verbs: [get, update]
# HpaController, @RbacRule
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [get, list, watch]
# HpaController, @RbacRule
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers/status]
  verbs: [update]
# HpaController, @RbacRule
- apiGroups: [custom.metrics.k8s.io]
  resources: ['*']
  verbs: [get]
# HpaController, @RbacRule
- apiGroups: [external.metrics.k8s.io]
  resources: ['*']
  verbs: [list]
