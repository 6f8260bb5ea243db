do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: one-none
    namespace: corpus
  spec:
    one: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "one-none" is invalid: [<nil>: Invalid value: "": "spec.one" must validate one and only one schema
      (oneOf). Found none valid, spec.one.x: Required value]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.one" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.one.x
