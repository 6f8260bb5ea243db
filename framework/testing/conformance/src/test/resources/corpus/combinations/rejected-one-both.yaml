do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: one-both
    namespace: corpus
  spec:
    one:
      x: 1
      y: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "one-both" is invalid: [<nil>: Invalid value: "": "spec.one" must validate one and only one schema
      (oneOf). Found none valid, <nil>: Invalid value: "": "spec.one" must not validate the schema (not)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.one" must not validate the schema (not)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.one" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
