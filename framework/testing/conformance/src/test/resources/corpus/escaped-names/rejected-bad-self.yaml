do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-self
    namespace: corpus
  spec:
    self: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-self" is invalid: spec: Invalid value: self is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: self is bad'
      field: spec
