about: What is merely preserved has no type a rule could use.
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
                  x-kubernetes-preserve-unknown-fields: true
              x-kubernetes-validations:
              - rule: self.a.b == 'x'
answer:
  code: 422
  status:
    reason: Invalid
    message: |-
      CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.a.b == 'x'","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:7: undefined field 'b'
       | self.a.b == 'x'
       | ......^
    causes:
    - reason: FieldValueInvalid
      message: |-
        Invalid value: {"Rule":"self.a.b == 'x'","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:7: undefined field 'b'
         | self.a.b == 'x'
         | ......^
      field: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule
