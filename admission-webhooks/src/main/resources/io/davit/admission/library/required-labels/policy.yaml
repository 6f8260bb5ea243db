apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: required-labels
  annotations:
    kubernetes.io/description: >-
      Namespaces and workloads must have certain labels, such as an owner or a cost center. The parameter labels lists them,
      comma-separated.
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["namespaces"]
    - apiGroups: ["apps"]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["deployments", "statefulsets", "daemonsets"]
    - apiGroups: ["batch"]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["cronjobs"]
  matchConditions:
  # The API server creates the default namespace.
  - name: not-by-kubernetes
    expression: request.userInfo.username != 'system:apiserver'
  # Removing finalizers and updating status are allowed regardless of the labels.
  - name: changes-labels
    expression: oldObject == null || object.metadata.?labels != oldObject.metadata.?labels
  variables:
  # An example, which the parameter replaces.
  - name: labels
    expression: "'owner, cost-center'"
  - name: missing
    expression: >-
      variables.labels.split(',').map(l, l.trim()).filter(l, l != '' &&
      object.metadata.?labels[?l].orValue('') == '')
  validations:
  - expression: variables.missing.all(l, oldObject != null && oldObject.metadata.?labels[?l].orValue('') == '')
    messageExpression: "'labels are missing: ' + variables.missing.join(', ')"
    values:
    - variables.missing
