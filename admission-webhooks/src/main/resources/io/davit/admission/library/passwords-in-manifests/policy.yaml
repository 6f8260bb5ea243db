apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: passwords-in-manifests
  annotations:
    kubernetes.io/description: Passwords and keys must come from Secrets, not from the pod spec, where anyone who can read pods sees them.
spec:
  validations:
  - expression: >-
      variables.containers.all(c, c.?env.orValue([]).all(e, e.?value.orValue('') == '' ||
      !e.name.matches('(?i)(^|_)(password|passwd|secret|token|api_?key|private_?key)$')))
    message: environment variables for passwords, tokens and keys must have a valueFrom.secretKeyRef instead of a value
