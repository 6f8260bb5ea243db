# in the cluster
# in the watched namespaces
# Certificates
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# Certificates.issuer; Certificates.pair
- apiGroups: ['']
  resources: [secrets]
  verbs: [get, list, watch, create, patch, delete]
# Certificates
- apiGroups: [example.com]
  resources: [certificates]
  verbs: [list, watch]
# Certificates, owner references
- apiGroups: [example.com]
  resources: [certificates/finalizers]
  verbs: [update]
# Certificates
- apiGroups: [example.com]
  resources: [certificates/status]
  verbs: [patch]
