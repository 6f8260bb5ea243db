apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: several-replicas
  annotations:
    kubernetes.io/description: Workloads must have multiple replicas spread across nodes, so that they survive a node failure.
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: ["apps"]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["deployments", "statefulsets"]
  matchConditions:
  - name: changes-pods
    expression: oldObject == null || object.spec.template != oldObject.spec.template
  variables:
  - name: pod
    expression: object.spec.template.spec
  validations:
  - expression: object.spec.replicas != 1
    message: spec.replicas must be 2 or more
  - expression: has(variables.pod.topologySpreadConstraints) || variables.pod.?affinity.?podAntiAffinity.hasValue()
    message: the replicas must be spread across nodes with topologySpreadConstraints or a podAntiAffinity
