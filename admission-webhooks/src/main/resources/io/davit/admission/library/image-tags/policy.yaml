apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-tags
  annotations:
    kubernetes.io/description: Images must have a version tag, so that all replicas run the same image and rollbacks work.
spec:
  variables:
  - name: images
    expression: $images
  validations:
  - require: it.image.contains('@') || (it.image.matches('(^|/)[^/:]+:[^/:]+$') && !it.image.endsWith(':latest'))
    message: each image must have a tag other than latest
    forEach: variables.images
    offender: "it.source + ' with image ' + it.image"
    values:
    - it.source
    - $repository
