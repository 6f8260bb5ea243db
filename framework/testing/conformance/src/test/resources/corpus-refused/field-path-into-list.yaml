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
                        type: integer
              x-kubernetes-validations:
              - rule: self.a.size() > 1
                fieldPath: .a[0].x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].fieldPath:
      Invalid value: ".a[0].x": must be a valid path'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: ".a[0].x": must be a valid path'
      field: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].fieldPath
