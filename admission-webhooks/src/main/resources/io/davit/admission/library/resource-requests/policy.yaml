apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: resource-requests
  annotations:
    kubernetes.io/description: Containers must request CPU and memory, so that the scheduler can place them on a node with enough capacity.
spec:
  validations:
  - expression: >-
      ['cpu', 'memory'].all(r, r in variables.pod.?resources.?requests.orValue({}) ||
      (variables.pod.containers + variables.pod.?initContainers.orValue([])).all(c, r in c.?resources.?requests.orValue({})))
    message: each container must have resources.requests for cpu and memory
