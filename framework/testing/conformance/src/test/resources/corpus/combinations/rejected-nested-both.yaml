do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: nested-both
    namespace: corpus
  spec:
    nested:
      p:
        q: 1
        r: 2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "nested-both" is invalid: [<nil>: Invalid value: "": "spec.nested" must not validate the schema
      (not), <nil>: Invalid value: "": "spec.nested" must validate all the schemas (allOf)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.nested" must not validate the schema (not)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.nested" must validate all the schemas (allOf)'
      field: <nil>
