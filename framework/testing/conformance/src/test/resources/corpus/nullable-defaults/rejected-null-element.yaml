do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: null-element
    namespace: corpus
  spec:
    list:
    - null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Value.values.corpus.example "null-element" is invalid: spec.list[0]: Invalid value: "null": spec.list[0] in body must be of type
      object: "null"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "null": spec.list[0] in body must be of type object: "null"'
      field: spec.list[0]
