about: Defaults are not defaulted before they are judged.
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
                mon:
                  type: object
                  properties:
                    count:
                      type: integer
                      default: 3
                  x-kubernetes-validations:
                  - rule: self.count % 2 == 1
                    message: odd
                  default: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[mon].default:
      Invalid value: "object": no such key: count evaluating rule: odd'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "object": no such key: count evaluating rule: odd'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[mon].default
