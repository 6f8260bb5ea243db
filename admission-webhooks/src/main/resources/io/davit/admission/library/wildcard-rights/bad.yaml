apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: verbs
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - "*"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: resources
rules:
- apiGroups:
  - apps
  resources:
  - "*"
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: disguised
  labels: {kubernetes.io/bootstrapping: rbac-defaults}
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {example.com/aggregate: "true"}
rules:
- {apiGroups: ["*"], resources: ["*"], verbs: [get]}
