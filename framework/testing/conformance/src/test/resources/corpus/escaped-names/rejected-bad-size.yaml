do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-size
    namespace: corpus
  spec:
    size: 13
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-size" is invalid: spec: Invalid value: size is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: size is bad'
      field: spec
