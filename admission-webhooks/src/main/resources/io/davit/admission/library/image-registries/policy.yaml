apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-registries
  annotations:
    kubernetes.io/description: >-
      Images must come from an allowed registry. The parameter registries lists the comma-separated image prefixes.
spec:
  variables:
  # An example, which the parameter replaces.
  - name: registries
    expression: "'registry.example.com'"
  - name: allowed
    expression: variables.registries.split(',').map(r, r.trim()).filter(r, r != '')
  - name: images
    expression: $images
  validations:
  # An image without a registry comes from Docker Hub. A prefix with a path may be a whole repository.
  - require: >-
      [it.image, !it.image.contains('/') ? 'docker.io/library/' + it.image :
      it.image.matches('^([^/]*[.:A-Z][^/]*|localhost)/') ? it.image : 'docker.io/' + it.image].exists(image,
      variables.allowed.exists(r, image.startsWith(r.endsWith('/') ? r : r + '/') ||
      (r.contains('/') && (image == r || image.startsWith(r + ':') || image.startsWith(r + '@')))))
    message: each image must come from an allowed registry
    messageExpression: "'each image must come from ' + variables.allowed.join(' or ')"
    forEach: variables.images
    offender: "it.source + ' with image ' + it.image"
    values:
    - it.source
    - $repository
