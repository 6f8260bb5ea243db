do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: bad-dotted
    namespace: corpus
  spec:
    dot.ted: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "bad-dotted" is invalid: spec: Invalid value: dotted is bad'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: dotted is bad'
      field: spec
