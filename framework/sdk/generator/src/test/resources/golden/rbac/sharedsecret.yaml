# in the cluster
# SharedSecrets.guests
- apiGroups: ['']
  resources: [namespaces]
  verbs: [list, watch]
# SharedSecrets.copies
- apiGroups: ['']
  resources: [secrets]
  verbs: [get, list, watch, create, patch, delete]
# in the watched namespaces
# SharedSecrets
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# SharedSecrets; SharedSecrets, finalizer; SharedSecrets, selector
- apiGroups: ['']
  resources: [secrets]
  verbs: [get, list, watch, patch]
