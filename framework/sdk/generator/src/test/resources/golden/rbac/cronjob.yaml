# in the cluster
# in the watched namespaces
# CronJobs
- apiGroups: ['']
  resources: [events]
  verbs: [create, patch]
# CronJobs.runs
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, patch, delete]
# CronJobs; CronJobs, paced rollouts
- apiGroups: [batch.example.com]
  resources: [cronjobs]
  verbs: [list, watch, patch]
# CronJobs, owner references
- apiGroups: [batch.example.com]
  resources: [cronjobs/finalizers]
  verbs: [update]
# CronJobs
- apiGroups: [batch.example.com]
  resources: [cronjobs/status]
  verbs: [patch]
