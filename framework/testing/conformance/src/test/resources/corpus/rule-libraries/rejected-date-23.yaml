do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: date-23
    namespace: corpus
  spec:
    date: '2026-11-22'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "date-23" is invalid: spec.date: Invalid value: "2026-11-22": not on Sundays'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "2026-11-22": not on Sundays'
      field: spec.date
