do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-true
    namespace: corpus
  spec:
    'true': false
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-true" is invalid: spec: Invalid value: true is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: true is bad'
      field: spec
