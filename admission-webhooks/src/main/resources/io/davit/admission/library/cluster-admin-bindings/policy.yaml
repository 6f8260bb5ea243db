apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cluster-admin-bindings
  annotations:
    kubernetes.io/description: Bindings must not grant cluster-admin cluster-wide, or grant any role to all users.
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: ["rbac.authorization.k8s.io"]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["rolebindings", "clusterrolebindings"]
  matchConditions:
  # Kubernetes' default bindings are exempt.
  - name: not-by-kubernetes
    expression: request.userInfo.username != 'system:apiserver'
  - name: adds-subjects
    expression: oldObject == null || object.?subjects.orValue([]).exists(s, !(s in oldObject.?subjects.orValue([])))
  validations:
  # kubeadm binds its administrators' group when it creates or upgrades a cluster.
  - expression: >-
      object.kind != 'ClusterRoleBinding' || object.roleRef.name != 'cluster-admin' ||
      (object.metadata.?name.orValue('') == 'kubeadm:cluster-admins' &&
      object.?subjects.orValue([]).all(s, s.kind == 'Group' && s.name == 'kubeadm:cluster-admins'))
    message: the role cluster-admin must not be bound cluster-wide
    values:
    - >-
      ['the binding'] + object.?subjects.orValue([]).map(s,
      s.kind + ' ' + strings.quote(s.name) + (has(s.namespace) ? ' in ' + s.namespace : ''))
  - forEach: object.?subjects.orValue([])
    require: "!(it.name in ['system:anonymous', 'system:unauthenticated', 'system:authenticated', 'system:serviceaccounts'])"
    message: roles must not be bound to all users
    offender: "'subject ' + it.name"
    values:
    - it.kind
    - it.name
