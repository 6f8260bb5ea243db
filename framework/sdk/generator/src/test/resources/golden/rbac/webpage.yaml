# in the cluster
# in the watched namespaces
# WebPages.html
- apiGroups: ['']
  resources: [configmaps]
  verbs: [get, list, watch, create, patch, delete]
# WebPages; WebPages.server, why pods are not ready
- apiGroups: ['']
  resources: [events]
  verbs: [list, create, patch]
# WebPages.server, why pods are not ready
- apiGroups: ['']
  resources: [pods]
  verbs: [list]
# WebPages.address
- apiGroups: ['']
  resources: [services]
  verbs: [get, list, watch, create, patch, delete]
# WebPages.server
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
# WebPages; WebPages, paced rollouts
- apiGroups: [example.com]
  resources: [webpages]
  verbs: [list, watch, patch]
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
