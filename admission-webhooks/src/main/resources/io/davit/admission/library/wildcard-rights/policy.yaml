apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: wildcard-rights
  annotations:
    kubernetes.io/description: Roles must not use wildcards, so that new resources or verbs are not granted by accident.
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: ["rbac.authorization.k8s.io"]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["roles", "clusterroles"]
  matchConditions:
  # Kubernetes' default roles are exempt.
  - name: not-by-kubernetes
    expression: request.userInfo.username != 'system:apiserver'
  - name: changes-rules
    expression: oldObject == null || object.?rules != oldObject.?rules
  validations:
  - expression: >-
      object.?rules.orValue([]).all(r, !('*' in r.verbs) && !('*' in r.?resources.orValue([])) &&
      !('*' in r.?apiGroups.orValue([])) && !('*' in r.?nonResourceURLs.orValue([])))
    message: rules must list verbs, apiGroups, resources and nonResourceURLs instead of *
