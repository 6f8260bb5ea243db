do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: all-five
    namespace: corpus
  spec:
    all: 5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "all-five" is invalid: [<nil>: Invalid value: "": "spec.all" must not validate the schema (not),
      <nil>: Invalid value: "": "spec.all" must validate all the schemas (allOf)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.all" must not validate the schema (not)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.all" must validate all the schemas (allOf)'
      field: <nil>
