do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: optional-32
    namespace: corpus
  spec:
    optional:
      a: x
      b: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "optional-32" is invalid: spec.optional: Invalid value: a is b'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a is b'
      field: spec.optional
