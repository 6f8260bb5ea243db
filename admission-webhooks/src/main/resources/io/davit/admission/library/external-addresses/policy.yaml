apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: external-addresses
  annotations:
    kubernetes.io/description: Services must not set externalIPs, which can intercept traffic to other addresses (CVE-2020-8554).
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["v1"]
      operations: ["CREATE", "UPDATE"]
      resources: ["services"]
  validations:
  - expression: >-
      object.spec.?externalIPs.orValue([]).all(ip, oldObject != null && ip in oldObject.spec.?externalIPs.orValue([]))
    message: spec.externalIPs must be empty
    values:
    - object.spec.externalIPs
