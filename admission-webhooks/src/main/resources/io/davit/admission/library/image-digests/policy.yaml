apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-digests
  annotations:
    kubernetes.io/description: Images must be pinned by digest, so that moving a tag cannot change what runs.
spec:
  variables:
  - name: images
    expression: $images
  validations:
  - require: it.image.matches('@sha256:[0-9a-f]{64}$')
    message: each image must be pinned by digest, such as nginx@sha256:…
    forEach: variables.images
    offender: "it.source + ' with image ' + it.image"
    values:
    - it.source
    - $repository
