# The operator may read and write everything, those who ask it for something may not: they need the rights to what they name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: backups.davit.io
  annotations: {helm.sh/resource-policy: keep}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [davit.io]
      apiVersions: ['*']
      operations: [CREATE, UPDATE]
      resources: [backups]
  matchConditions:
  - name: spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  variables:
  - name: home
    expression: object.metadata.namespace
  - name: sources
    expression: 'has(object.spec.sources) ? object.spec.sources : []'
  # An expression can afford two checks. Whoever has the right everywhere needs no more than the one of these variables.
  - name: lists
    expression: authorizer.group('*').resource('*').check('list').allowed()
  - name: creates
    expression: authorizer.group('*').resource('*').check('create').allowed()
  - name: podsAtHome
    expression: authorizer.group('').resource('pods').namespace(variables.home).check('create').allowed()
  - name: execAtHome
    expression: authorizer.group('').resource('pods').subresource('exec').namespace(variables.home).check('create').allowed()
  validations:
  - expression: >-
      !has(object.spec.source)
      || authorizer.group('').resource('secrets').namespace(object.spec.source).check('list').allowed()
    messageExpression: >-
      'spec.source: whoever backs up a namespace must be allowed to list its secrets: ' + object.spec.source
    reason: Forbidden
  - expression: >-
      variables.lists || variables.sources.all(s, !has(s.namespaces)
      || s.namespaces.all(n, authorizer.group('').resource('secrets').namespace(n).check('list').allowed()))
    message: 'spec.sources: whoever backs up namespaces must be allowed to list the secrets of each'
    reason: Forbidden
  - expression: >-
      variables.sources.all(s, has(s.namespaces) && size(s.namespaces) > 0 || has(s.volume) || has(s.command)
      || has(s.cluster) && s.cluster)
      || authorizer.group('').resource('secrets').namespace(variables.home).check('list').allowed()
    message: 'spec.sources: whoever backs up this namespace must be allowed to list its secrets'
    reason: Forbidden
  - expression: >-
      variables.sources.all(s, !has(s.cluster) || !s.cluster) || variables.lists
    message: 'spec.sources: whoever backs up the cluster must be allowed to list everything in it'
    reason: Forbidden
  - expression: >-
      variables.creates || variables.sources.all(s, !has(s.volume) || (has(s.volume.namespace)
      ? authorizer.group('').resource('pods').namespace(s.volume.namespace).check('create').allowed()
      : variables.podsAtHome))
    message: 'spec.sources: whoever backs up a volume must be allowed to create pods in its namespace'
    reason: Forbidden
  - expression: >-
      variables.creates || variables.sources.all(s, !has(s.command) || (has(s.command.namespace)
      ? authorizer.group('').resource('pods').namespace(s.command.namespace).check('create').allowed()
      && authorizer.group('').resource('pods').subresource('exec').namespace(s.command.namespace).check('create').allowed()
      : variables.podsAtHome && variables.execAtHome))
    message: 'spec.sources: whoever runs a command must be allowed to create pods and pods/exec in its namespace'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: backups.davit.io
  annotations: {helm.sh/resource-policy: keep}
spec:
  policyName: backups.davit.io
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: restores.davit.io
  annotations: {helm.sh/resource-policy: keep}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [davit.io]
      apiVersions: ['*']
      operations: [CREATE, UPDATE]
      resources: [restores]
  matchConditions:
  - name: spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  variables:
  - name: namespaces
    expression: 'has(object.spec.namespaces) ? object.spec.namespaces : []'
  - name: targets
    expression: >-
      variables.namespaces.map(n, has(object.spec.namespaceMapping) && n in object.spec.namespaceMapping
      ? object.spec.namespaceMapping[n] : n)
  - name: everything
    expression: authorizer.group('*').resource('*').check('*').allowed()
  validations:
  - expression: variables.everything || size(variables.namespaces) in [1, 2]
    message: 'spec.namespaces: name the namespaces to restore, two at most; more, or all, take all rights in the cluster'
    reason: Forbidden
  - expression: >-
      variables.everything
      || variables.namespaces.all(n, authorizer.group('').resource('secrets').namespace(n).check('list').allowed())
    message: 'spec.namespaces: whoever restores what was in a namespace must be allowed to list its secrets'
    reason: Forbidden
  - expression: >-
      variables.everything
      || variables.targets.all(n, authorizer.group('*').resource('*').namespace(n).check('*').allowed())
    message: >-
      spec.namespaces: whoever restores into a namespace must have all rights there, since a copy may have any roles and
      rolebindings there
    reason: Forbidden
  - expression: >-
      variables.everything
      || (has(object.spec.conflictPolicies) && 'namespaces' in object.spec.conflictPolicies
      ? object.spec.conflictPolicies['namespaces'] : object.spec.conflictPolicy) in ['Skip', 'Fail']
      || variables.targets.all(n, authorizer.group('').resource('namespaces').name(n).check('update').allowed())
    message: >-
      spec.conflictPolicies: add {namespaces: Skip}, since whoever restores the labels of a namespace must be allowed to update it
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: restores.davit.io
  annotations: {helm.sh/resource-policy: keep}
spec:
  policyName: restores.davit.io
  validationActions: [Deny]
