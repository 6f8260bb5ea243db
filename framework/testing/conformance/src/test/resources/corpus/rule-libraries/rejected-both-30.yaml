do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: both-30
    namespace: corpus
  spec:
    both: 5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "both-30" is invalid: spec.both: Invalid value: 5: 100% or more than 5'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 5: 100% or more than 5'
      field: spec.both
