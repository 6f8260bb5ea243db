apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-registries
  annotations:
    kubernetes.io/description: >-
      Images must come from an allowed registry. The ConfigMap image-registries lists the comma-separated image prefixes.
spec:
  paramKind:
    apiVersion: v1
    kind: ConfigMap
  variables:
  - name: allowed
    expression: params.data.registries.split(',').map(r, r.trim()).filter(r, r != '')
  validations:
  - expression: >-
      variables.containers.all(c, variables.allowed.exists(r, c.image.startsWith(r.endsWith('/') ? r : r + '/')))
    messageExpression: "'each image must come from ' + variables.allowed.join(' or ')"
