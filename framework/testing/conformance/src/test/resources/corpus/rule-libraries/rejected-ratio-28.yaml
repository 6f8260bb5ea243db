do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: ratio-28
    namespace: corpus
  spec:
    ratio: 2.5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "ratio-28" is invalid: spec.ratio: Invalid value: 2.5: whole or less than one'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 2.5: whole or less than one'
      field: spec.ratio
