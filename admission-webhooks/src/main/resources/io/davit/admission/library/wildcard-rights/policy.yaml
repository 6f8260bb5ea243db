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
  # The rules of an aggregated ClusterRole are copies of rules that were checked in their own roles.
  - name: not-aggregated
    expression: >-
      !has(dyn(object).aggregationRule) ||
      !dyn(object).metadata.?managedFields.orValue([]).exists(m, m.?manager.orValue('') == 'clusterrole-aggregation-controller')
  - name: has-rules
    expression: dyn(object).?rules.orValue(null) != null
  validations:
  - forEach: object.rules
    require: >-
      !('*' in it.verbs) && !('*' in it.?resources.orValue([])) && !('*' in it.?apiGroups.orValue([])) &&
      !('*' in it.?nonResourceURLs.orValue([]))
    message: rules must list verbs, apiGroups, resources and nonResourceURLs instead of *
    offender: "'the rule for ' + (it.?resources.orValue([]) + it.?nonResourceURLs.orValue([])).join(' and ')"
    values:
    - >-
      '*' in it.verbs ? dyn(null) : it.verbs
    - >-
      has(it.resources) ? 'resources' : 'URLs'
    - >-
      '*' in it.?resources.orValue(it.nonResourceURLs) ? dyn(null) : it.?resources.orValue(it.nonResourceURLs)
    - >-
      '*' in it.?apiGroups.orValue([]) ? dyn(null) : it.?apiGroups.orValue([''])
    - it.?resourceNames.orValue(null)
