apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: memory-limits
  annotations:
    kubernetes.io/description: Containers must have a memory limit, so that none can exhaust its node's memory.
spec:
  matchConditions:
  # No update of a pod can cause a violation.
  - name: not-a-pod-update
    expression: oldObject == null || object.kind != 'Pod'
  validations:
  - forEach: (variables.pod.containers + variables.pod.?initContainers.orValue([]))
    require: "'memory' in it.?resources.?limits.orValue({}) || 'memory' in variables.pod.?resources.?limits.orValue({})"
    message: each container must have resources.limits for memory
