do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-string
    namespace: corpus
  spec:
    string: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-string" is invalid: spec: Invalid value: string is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: string is bad'
      field: spec
