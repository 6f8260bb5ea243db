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
                    type: string
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                  - k
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[a].items.type:
      Invalid value: "string": must be object if parent array''s x-kubernetes-list-type is map'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "string": must be object if parent array''s x-kubernetes-list-type is map'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[a].items.type
