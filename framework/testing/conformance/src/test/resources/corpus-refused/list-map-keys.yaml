about: A key of a list map must be there or have a default.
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
                      k:
                        type: string
                      v:
                        type: string
                    required:
                    - v
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                  - k
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[a].items.properties[k].default:
      Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property'
    causes:
    - reason: FieldValueRequired
      message: 'Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[a].items.properties[k].default
