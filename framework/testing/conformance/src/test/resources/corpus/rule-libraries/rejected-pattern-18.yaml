do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: pattern-18
    namespace: corpus
  spec:
    pattern: 1-2-3
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "pattern-18" is invalid: [spec.pattern: Invalid value: "1-2-3": too many numbers, spec.pattern: Invalid
      value: "1-2-3": only a-z, 0-9 and dots: 1-2-3]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "1-2-3": only a-z, 0-9 and dots: 1-2-3'
      field: spec.pattern
    - reason: FieldValueInvalid
      message: 'Invalid value: "1-2-3": too many numbers'
      field: spec.pattern
