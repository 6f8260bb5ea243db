do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: subnet-1
    namespace: corpus
  spec:
    subnet: 0.0.0.0/0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "subnet-1" is invalid: spec.subnet: Invalid value: "0.0.0.0/0": at least /8'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "0.0.0.0/0": at least /8'
      field: spec.subnet
