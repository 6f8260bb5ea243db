apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: priority-classes
  annotations:
    kubernetes.io/description: Pods must have a PriorityClass other than the system ones, so that they cannot preempt system pods.
spec:
  matchConditions:
  # No update of a pod can cause a violation.
  - name: not-a-pod-update
    expression: oldObject == null || object.kind != 'Pod'
  validations:
  - expression: variables.pod.?priorityClassName.orValue('') != ''
    message: the pod must have a priorityClassName
  - expression: "!variables.pod.?priorityClassName.orValue('').startsWith('system-')"
    message: priorityClassName must not be a system priority class
    values:
    - variables.pod.priorityClassName
