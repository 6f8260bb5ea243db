do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-under
    namespace: corpus
  spec:
    __under__: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-under" is invalid: spec: Invalid value: under is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: under is bad'
      field: spec
