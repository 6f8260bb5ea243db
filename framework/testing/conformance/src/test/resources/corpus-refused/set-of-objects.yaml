about: A set of objects that are not atomic.
definition:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: refuseds.refused.corpus.example
  spec:
    group: refused.corpus.example
    scope: Namespaced
    names:
      kind: Refused
      plural: refuseds
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              properties:
                a:
                  type: array
                  items:
                    type: object
                    properties:
                      x:
                        type: string
                  x-kubernetes-list-type: set
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[a].items.x-kubernetes-map-type:
      Invalid value: null: must be atomic as item of a list with x-kubernetes-list-type=set'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: must be atomic as item of a list with x-kubernetes-list-type=set'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[a].items.x-kubernetes-map-type
