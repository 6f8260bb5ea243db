do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: min-max
    namespace: corpus
  spec:
    captain: Ahab
    minShips: 11
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "min-max" is invalid: spec.minShips: Invalid value: minShips must not exceed maxShips'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: minShips must not exceed maxShips'
      field: spec.minShips
