# The operator can read and write everything. To prevent privilege escalation, its users need their own permissions for whatever they reference.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: backups.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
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
  # A cluster-wide permission makes the per-namespace checks unnecessary.
  - name: lists
    expression: authorizer.group('*').resource('*').check('list').allowed()
  - name: creates
    expression: authorizer.group('*').resource('*').check('create').allowed()
  # The namespaces of each source of objects. Patterns and labels can match any namespace later, so they need the permission in all: ''.
  # Joined and split again, since Kubernetes before 1.34 has no flatten().
  - name: scopes
    expression: >-
      variables.sources.filter(s, !has(s.volume) && !has(s.command)).map(s, {
      'objects': dyn(has(s.namespaces) && size(s.namespaces) > 0 || has(s.namespaceSelector)),
      'volumes': dyn(has(s.volumes)
      || (!has(s.resources) || size(s.resources) == 0 || 'persistentvolumeclaims' in s.resources)
      && !(has(s.excludedResources) && ('volumes' in s.excludedResources || 'persistentvolumeclaims' in s.excludedResources))),
      'namespaces': dyn(has(s.cluster) && s.cluster ? '' : has(s.namespaces) && size(s.namespaces) > 0
      ? (s.namespaces.exists(n, n.contains('*') || n.contains('?')) ? '' : s.namespaces.map(n, string(n)).join(','))
      : has(s.namespaceSelector) ? '' : string(variables.home))})
  - name: namespaces
    expression: variables.scopes.filter(s, s.objects == true).map(s, string(s.namespaces))
  - name: discovered
    expression: >-
      variables.scopes.filter(s, s.volumes == true).map(s, string(s.namespaces))
      + (!has(object.spec.source) ? [] : [object.spec.source.contains('*') || object.spec.source.contains('?') ? '' : string(object.spec.source)])
  - name: hooks
    expression: >-
      !has(object.spec.hooks) ? [] :
      (has(object.spec.hooks.pre) ? object.spec.hooks.pre : [])
      .map(h, [string(has(h.namespace) ? h.namespace : variables.home), 'pre ' + string(h.name)])
      + (has(object.spec.hooks.post) ? object.spec.hooks.post : [])
      .map(h, [string(has(h.namespace) ? h.namespace : variables.home), 'post ' + string(h.name)])
  - name: volumes
    expression: >-
      variables.sources.filter(s, has(s.volume))
      .map(s, [string(has(s.volume.namespace) ? s.volume.namespace : variables.home), string(s.volume.claimName)])
  - name: commands
    expression: >-
      variables.sources.filter(s, has(s.command))
      .map(s, [string(has(s.command.namespace) ? s.command.namespace : variables.home), string(s.command.name)])
  # Only the first volume, command or hook in each namespace needs to be checked.
  - name: volumeNamespaces
    expression: variables.volumes.filter(v, variables.volumes.filter(w, w[0] == v[0])[0] == v).map(v, v[0])
  - name: commandNamespaces
    expression: variables.commands.filter(v, variables.commands.filter(w, w[0] == v[0])[0] == v).map(v, v[0])
  - name: hookNamespaces
    expression: variables.hooks.filter(v, variables.hooks.filter(w, w[0] == v[0])[0] == v).map(v, v[0])
  - name: checks
    expression: >-
      (size(variables.namespaces) == 0 || variables.lists ? [] : variables.namespaces.join(',').split(',')
      .map(n, {'rule': 'objects', 'verb': 'list', 'resource': 'secrets', 'subresource': '', 'ns': string(n)}))
      + (variables.creates ? [] : variables.volumeNamespaces
      .map(n, {'rule': 'volumes', 'verb': 'create', 'resource': 'pods', 'subresource': '', 'ns': string(n)})
      + (size(variables.discovered) == 0 ? [] : variables.discovered.join(',').split(',')
      .map(n, {'rule': 'volumes', 'verb': 'create', 'resource': 'pods', 'subresource': '', 'ns': string(n)}))
      + variables.hookNamespaces
      .map(n, {'rule': 'hooks', 'verb': 'create', 'resource': 'pods', 'subresource': 'exec', 'ns': string(n)})
      + variables.commandNamespaces
      .map(n, {'rule': 'commands', 'verb': 'create', 'resource': 'pods', 'subresource': '', 'ns': string(n)})
      + variables.commandNamespaces
      .map(n, {'rule': 'commands', 'verb': 'create', 'resource': 'pods', 'subresource': 'exec', 'ns': string(n)}))
  # The CEL cost limits allow two authorization checks in an expression, and 28 in a policy.
  - name: denied1
    expression: >-
      [0, 1].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied2
    expression: >-
      [2, 3].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied3
    expression: >-
      [4, 5].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied4
    expression: >-
      [6, 7].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied5
    expression: >-
      [8, 9].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied6
    expression: >-
      [10, 11].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied7
    expression: >-
      [12, 13].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied8
    expression: >-
      [14, 15].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied9
    expression: >-
      [16, 17].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied10
    expression: >-
      [18, 19].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied11
    expression: >-
      [20, 21].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied12
    expression: >-
      [22, 23].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group('').resource(c.resource).subresource(c.subresource).namespace(c.ns).check(c.verb).allowed())
  - name: denied
    expression: >-
      size(variables.checks) > 24 ? [] : (variables.denied1 + variables.denied2 + variables.denied3 + variables.denied4
      + variables.denied5 + variables.denied6 + variables.denied7 + variables.denied8
      + variables.denied9 + variables.denied10 + variables.denied11 + variables.denied12).map(c, c.rule)
  validations:
  - expression: size(variables.checks) <= 24
    message: >-
      spec.sources: at most 24 permissions can be checked (for each namespace, one for its objects, one for its volumes, one for
      its hooks and two for its commands); split the Backup
    reason: Forbidden
  - expression: >-
      !has(object.spec.source)
      || authorizer.group('').resource('secrets')
      .namespace(object.spec.source.contains('*') || object.spec.source.contains('?') ? '' : object.spec.source).check('list').allowed()
    messageExpression: >-
      'spec.source: backing up a namespace requires permission to list its secrets: ' + object.spec.source
    reason: Forbidden
  - expression: "!('objects' in variables.denied)"
    message: >-
      spec.sources: backing up namespaces requires permission to list the secrets of each, or of all namespaces for a pattern
      or a namespaceSelector
    reason: Forbidden
  - expression: >-
      variables.sources.all(s, has(s.namespaces) && size(s.namespaces) > 0 || has(s.volume) || has(s.command)
      || has(s.cluster) && s.cluster || has(s.namespaceSelector))
      || authorizer.group('').resource('secrets').namespace(variables.home).check('list').allowed()
    message: 'spec.sources: backing up this namespace requires permission to list its secrets'
    reason: Forbidden
  - expression: >-
      variables.sources.all(s, !has(s.cluster) || !s.cluster) || variables.lists
    message: 'spec.sources: backing up the cluster requires permission to list everything in it'
    reason: Forbidden
  - expression: "!('volumes' in variables.denied)"
    message: >-
      spec.sources: backing up a volume requires permission to create pods in its namespace, or in all namespaces for a pattern,
      a namespaceSelector or the cluster; to back up only objects, use a source with excludedResources: [volumes]
    reason: Forbidden
  - expression: "!('commands' in variables.denied)"
    message: 'spec.sources: running a command requires permission to create pods and pods/exec in its namespace'
    reason: Forbidden
  - expression: "!('hooks' in variables.denied)"
    message: 'spec.hooks: running a hook requires permission to create pods/exec in its namespace'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: backups.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  policyName: backups.davit.io
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: restores.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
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
  - name: updatesNamespaces
    expression: >-
      !((has(object.spec.conflictPolicies) && 'namespaces' in object.spec.conflictPolicies
      ? object.spec.conflictPolicies['namespaces'] : object.spec.conflictPolicy) in ['Skip', 'Fail'])
  - name: checks
    expression: >-
      variables.everything ? [] : variables.namespaces
      .map(n, {'rule': 'read', 'verb': 'list', 'group': '', 'resource': 'secrets', 'ns': string(n), 'name': ''})
      + variables.targets
      .map(n, {'rule': 'write', 'verb': '*', 'group': '*', 'resource': '*', 'ns': string(n), 'name': ''})
      + variables.targets.filter(n, variables.updatesNamespaces)
      .map(n, {'rule': 'update', 'verb': 'update', 'group': '', 'resource': 'namespaces', 'ns': '', 'name': string(n)})
  # The CEL cost limits allow two authorization checks in an expression, and 28 in a policy.
  - name: denied1
    expression: >-
      [0, 1].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied2
    expression: >-
      [2, 3].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied3
    expression: >-
      [4, 5].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied4
    expression: >-
      [6, 7].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied5
    expression: >-
      [8, 9].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied6
    expression: >-
      [10, 11].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied7
    expression: >-
      [12, 13].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied8
    expression: >-
      [14, 15].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied9
    expression: >-
      [16, 17].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied10
    expression: >-
      [18, 19].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied11
    expression: >-
      [20, 21].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied12
    expression: >-
      [22, 23].filter(i, i < size(variables.checks)).map(i, variables.checks[i]).filter(c,
      !authorizer.group(c.group).resource(c.resource).namespace(c.ns).name(c.name).check(c.verb).allowed())
  - name: denied
    expression: >-
      size(variables.checks) > 24 ? [] : (variables.denied1 + variables.denied2 + variables.denied3 + variables.denied4
      + variables.denied5 + variables.denied6 + variables.denied7 + variables.denied8
      + variables.denied9 + variables.denied10 + variables.denied11 + variables.denied12).map(c, c.rule)
  validations:
  - expression: variables.everything || size(variables.namespaces) > 0 && size(variables.checks) <= 24
    message: >-
      spec.namespaces: specify the namespaces to restore, at most 12, or 8 if the Namespace objects are updated; more, or all,
      require all permissions in the cluster
    reason: Forbidden
  - expression: "!('read' in variables.denied)"
    message: 'spec.namespaces: restoring from a namespace requires permission to list its secrets'
    reason: Forbidden
  - expression: "!('write' in variables.denied)"
    message: >-
      spec.namespaces: restoring into a namespace requires all permissions there, because a backup can contain any roles and
      rolebindings there
    reason: Forbidden
  - expression: "!('update' in variables.denied)"
    message: >-
      spec.conflictPolicies: add {namespaces: Skip}, because restoring the labels of a namespace requires permission to update it
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: restores.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  policyName: restores.davit.io
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: backuprundeletions.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [davit.io]
      apiVersions: ['*']
      operations: [CREATE]  # the spec is immutable
      resources: [backuprundeletions]
  validations:
  - expression: >-
      !object.spec.backup.contains('/') || authorizer.group('davit.io').resource('backuprundeletions')
      .namespace(object.spec.backup.split('/')[0]).check('create').allowed()
    message: >-
      spec.backup: deleting a run of another namespace's Backup requires permission to create backuprundeletions in that namespace
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: backuprundeletions.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  policyName: backuprundeletions.davit.io
  validationActions: [Deny]
---
# The operator creates a drill's Restores, so the Backup's author needs what their author would.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: drills.backups.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [davit.io]
      apiVersions: ['*']
      operations: [CREATE, UPDATE]
      resources: [backups]
  matchConditions:
  - name: spec-with-drill-changes
    expression: has(object.spec.drill) && (oldObject == null || object.spec != oldObject.spec)
  validations:
  - expression: authorizer.group('davit.io').resource('restores').namespace(object.metadata.namespace).check('create').allowed()
    message: 'spec.drill: a drill requires permission to create restores in this namespace'
    reason: Forbidden
  - expression: authorizer.group('').resource('secrets').namespace(object.spec.drill.sourceNamespace).check('list').allowed()
    message: 'spec.drill.sourceNamespace: restoring from a namespace requires permission to list its secrets'
    reason: Forbidden
  - expression: authorizer.group('*').resource('*').namespace(object.spec.drill.scratchNamespace).check('*').allowed()
    message: 'spec.drill.scratchNamespace: restoring into a namespace requires all permissions there'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: drills.backups.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  policyName: drills.backups.davit.io
  validationActions: [Deny]
