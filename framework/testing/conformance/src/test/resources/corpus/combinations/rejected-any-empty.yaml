do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: any-empty
    namespace: corpus
  spec:
    any: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "any-empty" is invalid: [<nil>: Invalid value: "": "spec.any" must validate at least one schema
      (anyOf), spec.any.a: Required value]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.any" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.any.a
