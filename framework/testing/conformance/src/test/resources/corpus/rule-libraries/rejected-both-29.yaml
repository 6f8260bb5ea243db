do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: both-29
    namespace: corpus
  spec:
    both: 50%
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "both-29" is invalid: spec.both: Invalid value: "50%": 100% or more than 5'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "50%": 100% or more than 5'
      field: spec.both
