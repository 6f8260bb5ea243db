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
                  type: integer
                  default: x
                b:
                  type: string
                  enum:
                  - x
                  - y
                  default: z
                c:
                  type: array
                  items:
                    type: string
                  default:
                  - 1
                d:
                  type: string
                  default: toolong
                  maxLength: 3
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: [spec.validation.openAPIV3Schema.properties[spec].properties[d].default:
      Too long: may not be more than 3 bytes, spec.validation.openAPIV3Schema.properties[spec].properties[a].default: Invalid value: "string":  in
      body must be of type integer: "string", spec.validation.openAPIV3Schema.properties[spec].properties[b].default: Unsupported value: "z":
      supported values: "x", "y", spec.validation.openAPIV3Schema.properties[spec].properties[c].default.[0]: Invalid value: "integer": [0] in
      body must be of type string: "integer"]'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string":  in body must be of type integer: "string"'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[a].default
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "z": supported values: "x", "y"'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[b].default
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": [0] in body must be of type string: "integer"'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[c].default.[0]
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[d].default
