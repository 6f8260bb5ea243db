do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-dashed
    namespace: corpus
  spec:
    dash-ed: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-dashed" is invalid: spec: Invalid value: dashed is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: dashed is bad'
      field: spec
