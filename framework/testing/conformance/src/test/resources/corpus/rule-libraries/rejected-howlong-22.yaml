do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: howlong-22
    namespace: corpus
  spec:
    howLong: 10ms
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "howlong-22" is invalid: spec.howLong: Invalid value: "10ms": at least a second'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "10ms": at least a second'
      field: spec.howLong
