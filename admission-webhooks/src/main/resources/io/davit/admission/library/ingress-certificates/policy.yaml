apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: ingress-certificates
  annotations:
    kubernetes.io/description: Ingresses must use TLS for every host.
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: ["networking.k8s.io"]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["ingresses"]
  matchConditions:
  - name: changes-spec
    expression: oldObject == null || object.spec != oldObject.spec
  validations:
  - expression: >-
      object.spec.?rules.orValue([]).all(r, !has(r.host) ||
      object.spec.?tls.orValue([]).exists(t, r.host in t.?hosts.orValue([])))
    message: each host in spec.rules must also be in spec.tls
