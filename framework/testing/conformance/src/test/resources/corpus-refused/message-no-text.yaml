about: A message expression that is no text.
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
              x-kubernetes-validations:
              - rule: self.a > 1
                messageExpression: self.a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression:
      Invalid value: {"Rule":"self.a \u003e 1","Message":"","MessageExpression":"self.a","Reason":null,"FieldPath":"","OptionalOldSelf":null}:
      messageExpression must evaluate to a string'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: {"Rule":"self.a \u003e 1","Message":"","MessageExpression":"self.a","Reason":null,"FieldPath":"","OptionalOldSelf":null}:
        messageExpression must evaluate to a string'
      field: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression
