do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-namespace
    namespace: corpus
  spec:
    namespace: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-namespace" is invalid: spec: Invalid value: namespace is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: namespace is bad'
      field: spec
