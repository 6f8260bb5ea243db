# The operator can scale every workload and read every Secret. To prevent privilege escalation, the author of an Autoscaler needs both permissions for
# whatever it references.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: autoscalers.davit.io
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
      resources: [autoscalers]
  matchConditions:
  - name: spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  variables:
  - name: target
    expression: object.spec.scaleTargetRef
  - name: group
    expression: "string(variables.target.apiVersion).contains('/') ? string(variables.target.apiVersion).split('/')[0] : ''"
  - name: resource
    expression: "has(variables.target.resource) ? string(variables.target.resource) : string(variables.target.kind).lowerAscii() + 's'"
  # The CRD allows eight triggers.
  - name: secrets
    expression: >-
      has(object.spec.triggers) ? object.spec.triggers.filter(t, has(t.secretRef)).map(t, has(t.secretRef.name) ? string(t.secretRef.name) : '') : []
  # The CEL cost limits allow two authorization checks in an expression.
  - name: denied1
    expression: >-
      [0, 1].filter(i, i < size(variables.secrets)).map(i, string(variables.secrets[i])).filter(name,
      !authorizer.group('').resource('secrets').namespace(request.namespace).name(name).check('get').allowed())
  - name: denied2
    expression: >-
      [2, 3].filter(i, i < size(variables.secrets)).map(i, string(variables.secrets[i])).filter(name,
      !authorizer.group('').resource('secrets').namespace(request.namespace).name(name).check('get').allowed())
  - name: denied3
    expression: >-
      [4, 5].filter(i, i < size(variables.secrets)).map(i, string(variables.secrets[i])).filter(name,
      !authorizer.group('').resource('secrets').namespace(request.namespace).name(name).check('get').allowed())
  - name: denied4
    expression: >-
      [6, 7].filter(i, i < size(variables.secrets)).map(i, string(variables.secrets[i])).filter(name,
      !authorizer.group('').resource('secrets').namespace(request.namespace).name(name).check('get').allowed())
  - name: denied
    expression: variables.denied1 + variables.denied2 + variables.denied3 + variables.denied4
  validations:
  - expression: >-
      authorizer.group(variables.group).resource(variables.resource).subresource('scale').namespace(request.namespace)
      .name(string(variables.target.name)).check('update').allowed()
    messageExpression: >-
      'spec.scaleTargetRef: scaling ' + string(variables.target.name) + ' requires permission to update ' + variables.resource + '/scale'
    reason: Forbidden
  - expression: size(variables.denied) == 0
    message: 'spec.triggers: using a Secret requires permission to get it'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: autoscalers.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  policyName: autoscalers.davit.io
  validationActions: [Deny]
