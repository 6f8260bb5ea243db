do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: numbers-10
    namespace: corpus
  spec:
    numbers:
    - 11
    - 95
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "numbers-10" is invalid: [spec.numbers: Invalid value: sum is more than 100, spec.numbers: Invalid value:
      max, spec.numbers: Invalid value: unknown number]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: max'
      field: spec.numbers
    - reason: FieldValueInvalid
      message: 'Invalid value: sum is more than 100'
      field: spec.numbers
    - reason: FieldValueInvalid
      message: 'Invalid value: unknown number'
      field: spec.numbers
