about: Of metadata, rules see name and generateName.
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
          - rule: self.metadata.labels['a'] == 'b'
answer:
  code: 422
  status:
    reason: Invalid
    message: |-
      CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.metadata.labels['a'] == 'b'","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:14: undefined field 'labels'
       | self.metadata.labels['a'] == 'b'
       | .............^
    causes:
    - reason: FieldValueInvalid
      message: |-
        Invalid value: {"Rule":"self.metadata.labels['a'] == 'b'","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:14: undefined field 'labels'
         | self.metadata.labels['a'] == 'b'
         | .............^
      field: spec.validation.openAPIV3Schema.x-kubernetes-validations[0].rule
