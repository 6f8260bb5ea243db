# in the cluster
# in the watched namespaces
# Memcacheds; Memcacheds.server, why pods are not ready
- apiGroups: ['']
  resources: [events]
  verbs: [list, create, patch]
# Memcacheds.pods; Memcacheds.server, why pods are not ready
- apiGroups: ['']
  resources: [pods]
  verbs: [list, watch]
# Memcacheds.server
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
# Memcacheds; Memcacheds, paced rollouts
- apiGroups: [cache.example.com]
  resources: [memcacheds]
  verbs: [list, watch, patch]
# Memcacheds, owner references
- apiGroups: [cache.example.com]
  resources: [memcacheds/finalizers]
  verbs: [update]
# Memcacheds
- apiGroups: [cache.example.com]
  resources: [memcacheds/status]
  verbs: [patch]
