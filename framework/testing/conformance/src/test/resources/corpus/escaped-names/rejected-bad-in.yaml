do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-in
    namespace: corpus
  spec:
    in: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-in" is invalid: spec: Invalid value: in is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: in is bad'
      field: spec
