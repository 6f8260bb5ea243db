apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-tags
  annotations:
    kubernetes.io/description: Images must have a version tag, so that all replicas run the same image and rollbacks work.
spec:
  validations:
  - expression: >-
      variables.containers.all(c, c.image.contains('@') || (c.image.matches('(^|/)[^/:]+:[^/:]+$') && !c.image.endsWith(':latest')))
    message: each image must have a tag other than latest
