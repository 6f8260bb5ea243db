do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: pattern-17
    namespace: corpus
  spec:
    pattern: abc
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "pattern-17" is invalid: spec.pattern: Invalid value: "abc": no digits'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "abc": no digits'
      field: spec.pattern
