# The operators use a location's Secrets, and their own credentials, on behalf of the location's author.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: backuplocations.davit.io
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
      resources: [backuplocations]
  matchConditions:
  - name: spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  validations:
  - expression: authorizer.group('').resource('secrets').namespace(object.metadata.namespace).check('get').allowed()
    message: creating or changing a BackupLocation requires permission to get the secrets of its namespace
    reason: Forbidden
  - expression: >-
      (!has(object.spec.s3) || has(object.spec.s3.secretRef))
      && (!has(object.spec.azure) || has(object.spec.azure.secretRef))
      && (!has(object.spec.gcs) || has(object.spec.gcs.secretRef))
      && (!has(object.spec.encryption) || !has(object.spec.encryption.kms))
      || authorizer.group('*').resource('*').check('*').allowed()
    message: >-
      using the operator's own credentials or a KMS plugin requires all permissions in the cluster: specify a Secret in
      the secretRef of spec.s3, spec.azure or spec.gcs, and in spec.encryption.secretRef
    reason: Forbidden
  - expression: >-
      !has(object.spec.s3) || !has(object.spec.s3.endpoint) || object.spec.s3.endpoint.startsWith('https://')
      || authorizer.group('*').resource('*').check('*').allowed()
    message: spec.s3.endpoint must begin with https://; other endpoints require all permissions in the cluster
    reason: Forbidden
  - expression: >-
      !has(object.spec.azure) || !has(object.spec.azure.endpoint) || object.spec.azure.endpoint.startsWith('https://')
      || authorizer.group('*').resource('*').check('*').allowed()
    message: spec.azure.endpoint must begin with https://; other endpoints require all permissions in the cluster
    reason: Forbidden
  - expression: >-
      !has(object.spec.gcs) || !has(object.spec.gcs.endpoint) || object.spec.gcs.endpoint.startsWith('https://')
      || authorizer.group('*').resource('*').check('*').allowed()
    message: spec.gcs.endpoint must begin with https://; other endpoints require all permissions in the cluster
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: backuplocations.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  policyName: backuplocations.davit.io
  validationActions: [Deny]
