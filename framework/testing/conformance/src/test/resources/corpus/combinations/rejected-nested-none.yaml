do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: nested-none
    namespace: corpus
  spec:
    nested:
      p: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "nested-none" is invalid: [<nil>: Invalid value: "": "spec.nested.p" must validate at least one
      schema (anyOf), spec.nested.p.q: Required value, <nil>: Invalid value: "": "spec.nested" must validate all the schemas (allOf)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.nested" must validate all the schemas (allOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.nested.p" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.nested.p.q
