apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: priority-classes
  annotations:
    kubernetes.io/description: Pods say how important they are, and don't push the system's own off a node.
spec:
  validations:
  - expression: variables.pod.?priorityClassName.orValue('') != ''
    message: the pod must have a priorityClassName
  - expression: "!variables.pod.?priorityClassName.orValue('').startsWith('system-')"
    message: priorityClassName must not be one of the system's
