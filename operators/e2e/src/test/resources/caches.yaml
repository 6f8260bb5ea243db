apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: caches.shop.acme.org
spec:
  group: shop.acme.org
  scope: Namespaced
  names: {kind: Cache, plural: caches, singular: cache}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [minSize]
            x-kubernetes-validations:
            - rule: self.minSize <= self.size
            properties:
              minSize: {type: integer, minimum: 1}
              size: {type: integer, default: 3}
          status:
            type: object
            properties:
              size: {type: integer}
