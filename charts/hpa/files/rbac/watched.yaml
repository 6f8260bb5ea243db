# AutoscalerOperator; HpaController, @RbacRule
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# HpaController, @RbacRule
- apiGroups: ['']
  resources: [pods]
  verbs: [list, watch]
# AutoscalerOperator, @RbacRule
- apiGroups: ['']
  resources: [secrets]
  verbs: [get]
# AutoscalerOperator, @RbacRule; HpaController, @RbacRule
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
# AutoscalerOperator
- apiGroups: [davit.io]
  resources: [autoscalers]
  verbs: [list, watch]
# AutoscalerOperator
- apiGroups: [davit.io]
  resources: [autoscalers/status]
  verbs: [patch]
# HpaController, @RbacRule
- apiGroups: [external.metrics.k8s.io]
  resources: ['*']
  verbs: [list]
