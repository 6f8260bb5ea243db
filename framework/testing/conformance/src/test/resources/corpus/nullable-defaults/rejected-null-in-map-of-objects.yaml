do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: null-in-map-of-objects
    namespace: corpus
  spec:
    map:
      x: null
    listDefault:
    - null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Value.values.corpus.example "null-in-map-of-objects" is invalid: spec.listDefault[0]: Invalid value: "null": spec.listDefault[0]
      in body must be of type integer: "null"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "null": spec.listDefault[0] in body must be of type integer: "null"'
      field: spec.listDefault[0]
