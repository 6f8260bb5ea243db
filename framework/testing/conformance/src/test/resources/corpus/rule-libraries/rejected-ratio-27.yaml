do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: ratio-27
    namespace: corpus
  spec:
    ratio: 5.5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "ratio-27" is invalid: [spec.ratio: Invalid value: 5.5: too large, spec.ratio: Invalid value: 5.5: whole
      or less than one]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 5.5: too large'
      field: spec.ratio
    - reason: FieldValueInvalid
      message: 'Invalid value: 5.5: whole or less than one'
      field: spec.ratio
