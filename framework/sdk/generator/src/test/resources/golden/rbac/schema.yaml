# in the cluster
# in the watched namespaces
# Schemas
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# Schemas.login
- apiGroups: ['']
  resources: [secrets]
  verbs: [get, list, watch, create, patch, delete]
# Schemas; Schemas, finalizer
- apiGroups: [example.com]
  resources: [schemas]
  verbs: [list, watch, patch]
# Schemas, owner references
- apiGroups: [example.com]
  resources: [schemas/finalizers]
  verbs: [update]
# Schemas
- apiGroups: [example.com]
  resources: [schemas/status]
  verbs: [patch]
# in its own namespace
# Schemas, state key
- apiGroups: ['']
  resources: [secrets]
  verbs: [create]
# Schemas, state key
- apiGroups: ['']
  resources: [secrets]
  resourceNames: [schemas.example.com-state-key]
  verbs: [get]
