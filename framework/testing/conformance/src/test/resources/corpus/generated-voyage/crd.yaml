apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: voyages.generated.corpus.example
spec:
  group: generated.corpus.example
  names:
    kind: Voyage
    plural: voyages
    singular: voyage
  scope: Namespaced
  versions:
  - name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              from:
                type: string
              legs:
                items:
                  properties:
                    hours:
                      default: 12
                      type: integer
                    port:
                      type: string
                  required:
                  - port
                  type: object
                type: array
              to:
                type: string
            required:
            - from
            - to
            type: object
          status:
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  type: object
                type: array
              observedGeneration:
                type: integer
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
  - deprecated: true
    deprecationWarning: 'Voyage v1beta1 is going: use v1'
    name: v1beta1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              from:
                type: string
              route:
                nullable: true
                type: string
              to:
                type: string
            type: object
          status:
            type: object
        type: object
    served: true
    storage: false
