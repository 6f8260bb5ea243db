do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-if
    namespace: corpus
  spec:
    if: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-if" is invalid: spec: Invalid value: if is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: if is bad'
      field: spec
