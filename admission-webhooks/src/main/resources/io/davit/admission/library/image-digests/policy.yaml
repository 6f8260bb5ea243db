apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-digests
  annotations:
    kubernetes.io/description: Images must be pinned by digest, so that moving a tag cannot change what runs.
spec:
  validations:
  - require: it.image.matches('@sha256:[0-9a-f]{64}$')
    message: each image must be pinned by digest, such as nginx@sha256:…
    offender: "'container ' + it.name + ' with image ' + it.image"
    values:
    - it.name
    - $repository
