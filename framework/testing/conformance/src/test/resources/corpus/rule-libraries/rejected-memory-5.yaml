do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: memory-5
    namespace: corpus
  spec:
    memory: '1.5'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "memory-5" is invalid: spec.memory: Invalid value: "1.5": a whole number'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "1.5": a whole number'
      field: spec.memory
