do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: any
    namespace: corpus
  spec:
    any:
      a: 4
      b: y
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "any" is invalid: [<nil>: Invalid value: "": "spec.any" must validate at least one schema (anyOf),
      spec.any.a: Invalid value: 4: spec.any.a in body should be greater than or equal to 5]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.any" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 4: spec.any.a in body should be greater than or equal to 5'
      field: spec.any.a
