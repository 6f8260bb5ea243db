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
              x-kubernetes-validations:
              - rule: self.a.reverseAll() == 'a' && math.greatest(1,2) == 2
answer:
  code: 422
  status:
    reason: Invalid
    message: |-
      CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.a.reverseAll() == 'a' \u0026\u0026 math.greatest(1,2) == 2","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:18: undeclared reference to 'reverseAll' (in container '')
       | self.a.reverseAll() == 'a' && math.greatest(1,2) == 2
       | .................^
      ERROR: <input>:1:31: undeclared reference to 'math' (in container '')
       | self.a.reverseAll() == 'a' && math.greatest(1,2) == 2
       | ..............................^
      ERROR: <input>:1:44: undeclared reference to 'greatest' (in container '')
       | self.a.reverseAll() == 'a' && math.greatest(1,2) == 2
       | ...........................................^
    causes:
    - reason: FieldValueInvalid
      message: |-
        Invalid value: {"Rule":"self.a.reverseAll() == 'a' \u0026\u0026 math.greatest(1,2) == 2","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:18: undeclared reference to 'reverseAll' (in container '')
         | self.a.reverseAll() == 'a' && math.greatest(1,2) == 2
         | .................^
        ERROR: <input>:1:31: undeclared reference to 'math' (in container '')
         | self.a.reverseAll() == 'a' && math.greatest(1,2) == 2
         | ..............................^
        ERROR: <input>:1:44: undeclared reference to 'greatest' (in container '')
         | self.a.reverseAll() == 'a' && math.greatest(1,2) == 2
         | ...........................................^
      field: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule
