do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: all-low
    namespace: corpus
  spec:
    all: 2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "all-low" is invalid: [spec.all: Invalid value: 2: spec.all in body should be greater than or equal
      to 3, <nil>: Invalid value: "": "spec.all" must validate all the schemas (allOf)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.all" must validate all the schemas (allOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 2: spec.all in body should be greater than or equal to 3'
      field: spec.all
