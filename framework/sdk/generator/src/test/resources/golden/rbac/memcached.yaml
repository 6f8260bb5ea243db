# in the cluster
# in the watched namespaces
# Memcacheds
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# Memcacheds.pods
- apiGroups: ['']
  resources: [pods]
  verbs: [list, watch]
# Memcacheds.server
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
# Memcacheds
- apiGroups: [cache.example.com]
  resources: [memcacheds]
  verbs: [list, watch]
# Memcacheds, owner references
- apiGroups: [cache.example.com]
  resources: [memcacheds/finalizers]
  verbs: [update]
# Memcacheds
- apiGroups: [cache.example.com]
  resources: [memcacheds/status]
  verbs: [patch]
