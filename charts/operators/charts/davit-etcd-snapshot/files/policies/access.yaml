# A snapshot contains every Secret in a cluster, and the operator may have network access to etcd that its users lack. Users therefore need explicit permission.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: etcdsnapshots.davit.io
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
      resources: [etcdsnapshots, etcdsnapshotschedules, etcdmaintenances, etcdrestores]
  matchConditions:
  - name: spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  validations:
  # Checked at cluster scope: a namespaced role, such as a namespace admin's, is not enough.
  - expression: authorizer.group('davit.io').resource('etcdsnapshots').check('connect').allowed()
    message: >-
      connecting the operator to etcd, or restoring its data, requires a ClusterRoleBinding that grants the verb connect for
      etcdsnapshots.davit.io
    reason: Forbidden
  - expression: >-
      !has(object.spec.etcd) || !has(object.spec.etcd.secretRef)
      || authorizer.group('').resource('secrets').namespace(object.metadata.namespace).check('get').allowed()
    message: 'spec.etcd.secretRef: referring to a Secret requires permission to get the secrets of its namespace'
    reason: Forbidden
  # The operator writes to PVCs through pods whose image the user can choose.
  - expression: >-
      !has(object.spec.members)
      || authorizer.group('').resource('pods').namespace(object.metadata.namespace).check('create').allowed()
      && authorizer.group('').resource('pods').subresource('exec').namespace(object.metadata.namespace).check('create').allowed()
    message: 'spec.members: restoring into PVCs requires permission to create pods and pods/exec in their namespace'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: etcdsnapshots.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  policyName: etcdsnapshots.davit.io
  validationActions: [Deny]
