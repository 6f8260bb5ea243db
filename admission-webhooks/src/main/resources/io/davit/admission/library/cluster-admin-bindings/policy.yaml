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
  - name: changes-subjects
    expression: oldObject == null || object.?subjects != oldObject.?subjects
  validations:
  - expression: object.kind != 'ClusterRoleBinding' || object.roleRef.name != 'cluster-admin'
    message: the role cluster-admin must not be bound cluster-wide
  - expression: >-
      object.?subjects.orValue([]).all(s, !(s.name in ['system:anonymous', 'system:unauthenticated',
      'system:authenticated', 'system:serviceaccounts']))
    message: roles must not be bound to all users
