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
      additionalPrinterColumns:
      - name: A
        type: string
        jsonPath: spec.a
      - name: B
        type: string
        jsonPath: .spec[?(@.x=="y"].z
      - name: C
        type: money
        jsonPath: .spec.a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: [spec.additionalPrinterColumns[0].JSONPath:
      Invalid value: "spec.a": must be a simple json path starting with ., spec.additionalPrinterColumns[2].type: Invalid value: "money": must
      be one of boolean,date,integer,number,string]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "spec.a": must be a simple json path starting with .'
      field: spec.additionalPrinterColumns[0].JSONPath
    - reason: FieldValueInvalid
      message: 'Invalid value: "money": must be one of boolean,date,integer,number,string'
      field: spec.additionalPrinterColumns[2].type
