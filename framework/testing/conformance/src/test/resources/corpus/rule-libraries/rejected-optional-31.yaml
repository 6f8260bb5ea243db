do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: optional-31
    namespace: corpus
  spec:
    optional: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "optional-31" is invalid: spec.optional: Invalid value: one of a and b'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: one of a and b'
      field: spec.optional
