# The resources that the scan lists for each built-in policy.
cluster-admin-bindings: [clusterrolebindings.rbac.authorization.k8s.io, rolebindings.rbac.authorization.k8s.io]
escalating-rights: [clusterroles.rbac.authorization.k8s.io, roles.rbac.authorization.k8s.io]
external-addresses: [services]
host-access: &pods
  [cronjobs.batch, daemonsets.apps, deployments.apps, jobs.batch, pods, replicasets.apps, replicationcontrollers, statefulsets.apps]
image-digests: *pods
image-registries: *pods
image-tags: *pods
ingress-certificates: [ingresses.networking.k8s.io]
ingress-hosts: [ingresses.networking.k8s.io]
memory-limits: *pods
passwords-in-manifests: *pods
pod-security-baseline: *pods
pod-security-restricted: *pods
priority-classes: *pods
readiness-probes: *pods
required-labels: [cronjobs.batch, daemonsets.apps, deployments.apps, namespaces, statefulsets.apps]
resource-requests: *pods
several-replicas: [deployments.apps, statefulsets.apps]
wildcard-rights: [clusterroles.rbac.authorization.k8s.io, roles.rbac.authorization.k8s.io]
