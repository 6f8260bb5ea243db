do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: cpu-4
    namespace: corpus
  spec:
    cpu: '-1'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "cpu-4" is invalid: spec.cpu: Invalid value: "-1": more than nothing'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "-1": more than nothing'
      field: spec.cpu
