about: Structure within anyOf.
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
                  type: string
              anyOf:
              - type: object
                properties:
                  b:
                    type: string
                    description: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: [spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[b].description:
      Forbidden: must be empty to be structural, spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[b].type: Forbidden: must
      be empty to be structural, spec.validation.openAPIV3Schema.properties[spec].anyOf[0].type: Forbidden: must be empty to be structural]'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: must be empty to be structural'
      field: spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[b].description
    - reason: FieldValueForbidden
      message: 'Forbidden: must be empty to be structural'
      field: spec.validation.openAPIV3Schema.properties[spec].anyOf[0].properties[b].type
    - reason: FieldValueForbidden
      message: 'Forbidden: must be empty to be structural'
      field: spec.validation.openAPIV3Schema.properties[spec].anyOf[0].type
