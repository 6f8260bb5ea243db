# ViolationRecorder, @RbacRule
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
