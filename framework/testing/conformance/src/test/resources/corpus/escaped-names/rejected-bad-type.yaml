do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-type
    namespace: corpus
  spec:
    type: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-type" is invalid: spec: Invalid value: type is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: type is bad'
      field: spec
