apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: escalating-rights
  annotations:
    kubernetes.io/description: Roles must not grant permissions that allow privilege escalation.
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
    require: "!it.verbs.exists(v, v in ['escalate', 'bind', 'impersonate'])"
    message: the verbs escalate, bind and impersonate allow privilege escalation
    offender: &rule "'the rule for ' + (it.?resources.orValue([]) + it.?nonResourceURLs.orValue([])).join(' and ')"
    values:
    - >-
      '*' in it.verbs ? dyn(null) : it.verbs.filter(v, v in ['escalate', 'bind', 'impersonate'])
    - >-
      has(it.resources) ? 'resources' : 'URLs'
    - >-
      '*' in it.?resources.orValue(it.nonResourceURLs) ? dyn(null) : it.?resources.orValue(it.nonResourceURLs)
    - >-
      '*' in it.?apiGroups.orValue([]) ? dyn(null) : it.?apiGroups.orValue([''])
    - it.?resourceNames.orValue(null)
  - forEach: object.rules
    require: "!it.?resources.orValue([]).exists(e, e in ['serviceaccounts/token', 'nodes/proxy'])"
    message: the resources serviceaccounts/token and nodes/proxy allow acting with other identities' permissions
    offender: *rule
    values:
    - >-
      '*' in it.verbs ? dyn(null) : it.verbs
    - it.resources.filter(e, e in ['serviceaccounts/token', 'nodes/proxy'])
    - >-
      '*' in it.?apiGroups.orValue([]) ? dyn(null) : it.?apiGroups.orValue([''])
    - it.?resourceNames.orValue(null)
