do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: howlong-21
    namespace: corpus
  spec:
    howLong: 25h
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "howlong-21" is invalid: spec.howLong: Invalid value: "25h": at most a day'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "25h": at most a day'
      field: spec.howLong
