do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: numbers-9
    namespace: corpus
  spec:
    numbers:
    - 60
    - 50
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "numbers-9" is invalid: spec.numbers: Invalid value: sum is more than 100'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: sum is more than 100'
      field: spec.numbers
