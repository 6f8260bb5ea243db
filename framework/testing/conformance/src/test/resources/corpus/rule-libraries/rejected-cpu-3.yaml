do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: cpu-3
    namespace: corpus
  spec:
    cpu: 0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "cpu-3" is invalid: spec.cpu: Invalid value: 0: more than nothing'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: more than nothing'
      field: spec.cpu
