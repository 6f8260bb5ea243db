do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: not
    namespace: corpus
  spec:
    not: forbidden!
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "not" is invalid: <nil>: Invalid value: "": "spec.not" must not validate the schema (not)'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.not" must not validate the schema (not)'
      field: <nil>
