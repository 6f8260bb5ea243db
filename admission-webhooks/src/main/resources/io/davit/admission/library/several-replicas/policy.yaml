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
  # Whether kubectl apply or server-side apply left the replicas to an autoscaler. Other clients leave no trace of that.
  - name: isAutoscaled
    expression: >-
      'kubectl.kubernetes.io/last-applied-configuration' in object.metadata.?annotations.orValue({}) ?
      !object.metadata.annotations['kubectl.kubernetes.io/last-applied-configuration'].contains('"replicas":') :
      has(dyn(object).metadata.managedFields) && dyn(object).metadata.managedFields.all(m,
      m.?subresource.orValue('') != '' || !m.?fieldsV1[?'f:spec'][?'f:replicas'].hasValue())
  validations:
  - expression: object.spec.replicas != 1 || variables.isAutoscaled
    message: spec.replicas must be 2 or more
  - expression: has(variables.pod.topologySpreadConstraints) || variables.pod.?affinity.?podAntiAffinity.hasValue()
    message: the replicas must be spread across nodes with topologySpreadConstraints or a podAntiAffinity
