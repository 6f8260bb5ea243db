about: A default with fields that would be pruned.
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
                  type: object
                  properties:
                    x:
                      type: string
                  default:
                    y: z
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[a].default:
      Invalid value: {"y":"z"}: must not have unknown fields'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: {"y":"z"}: must not have unknown fields'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[a].default
