# in the cluster
# Tenants
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# Tenants.rooms
- apiGroups: ['']
  resources: [namespaces]
  verbs: [get, list, watch, create, patch, delete]
# Tenants.quotas
- apiGroups: ['']
  resources: [resourcequotas]
  verbs: [get, list, watch, create, patch, delete]
# Tenants
- apiGroups: [example.com]
  resources: [tenants]
  verbs: [list, watch]
# Tenants, owner references
- apiGroups: [example.com]
  resources: [tenants/finalizers]
  verbs: [update]
# Tenants
- apiGroups: [example.com]
  resources: [tenants/status]
  verbs: [patch]
# Tenants.walls
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
# Tenants.admins
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [get, list, watch, create, patch, delete]
# in the watched namespaces
