# HpaController, @RbacRule
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# HpaController, @RbacRule
- apiGroups: ['']
  resources: [pods]
  verbs: [list, watch]
# AutoscalerController, @RbacRule
- apiGroups: ['']
  resources: [secrets]
  verbs: [get]
# AutoscalerController, @RbacRule; HpaController, @RbacRule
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
# AutoscalerController, @RbacRule
- apiGroups: [davit.io]
  resources: [autoscalers]
  verbs: [list, watch, patch]
# AutoscalerController, @RbacRule
- apiGroups: [davit.io]
  resources: [autoscalers/status]
  verbs: [patch]
# HpaController, @RbacRule
- apiGroups: [external.metrics.k8s.io]
  resources: ['*']
  verbs: [list]
