do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-slashed
    namespace: corpus
  spec:
    sla/shed: 13
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-slashed" is invalid: spec: Invalid value: slashed is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: slashed is bad'
      field: spec
