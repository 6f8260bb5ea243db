do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: name-6
    namespace: corpus
  spec:
    name: A_b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "name-6" is invalid: spec.name: Invalid value: "A_b": no label'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "A_b": no label'
      field: spec.name
