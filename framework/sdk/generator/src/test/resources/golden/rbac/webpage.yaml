# in the cluster
# in the watched namespaces
# WebPages.html
- apiGroups: ['']
  resources: [configmaps]
  verbs: [get, list, watch, create, patch, delete]
# WebPages
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# WebPages.address
- apiGroups: ['']
  resources: [services]
  verbs: [get, list, watch, create, patch, delete]
# WebPages.server
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
# WebPages
- apiGroups: [example.com]
  resources: [webpages]
  verbs: [list, watch]
# WebPages, owner references
- apiGroups: [example.com]
  resources: [webpages/finalizers]
  verbs: [update]
# WebPages
- apiGroups: [example.com]
  resources: [webpages/status]
  verbs: [patch]
# WebPages.door
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [get, list, watch, create, patch, delete]
