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
              properties:
                name:
                  type: string
                labels:
                  type: object
                  additionalProperties:
                    type: string
            spec:
              type: object
              properties:
                a:
                  type: string
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[metadata]:
      Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified'
      field: spec.validation.openAPIV3Schema.properties[metadata]
