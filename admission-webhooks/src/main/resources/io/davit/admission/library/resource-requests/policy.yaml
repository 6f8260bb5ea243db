apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: resource-requests
  annotations:
    kubernetes.io/description: Containers must request CPU and memory, so that the scheduler can place them on a node with enough capacity.
spec:
  matchConditions:
  # No update of a pod can cause a violation.
  - name: not-a-pod-update
    expression: oldObject == null || object.kind != 'Pod'
  validations:
  # A limit is the default for the request.
  - forEach: (variables.pod.containers + variables.pod.?initContainers.orValue([]))
    require: >-
      ['cpu', 'memory'].all(r, r in it.?resources.?requests.orValue({}) || r in it.?resources.?limits.orValue({}) ||
      r in variables.pod.?resources.?requests.orValue({}) || r in variables.pod.?resources.?limits.orValue({}))
    message: each container must have resources.requests for cpu and memory
    values:
    - it.name
    - >-
      ['cpu', 'memory'].filter(r, ![it, variables.pod].exists(o,
      r in o.?resources.?requests.orValue({}) || r in o.?resources.?limits.orValue({})))
