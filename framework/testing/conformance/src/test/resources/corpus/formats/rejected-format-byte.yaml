do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-byte
    namespace: corpus
  spec:
    Byte: '!!'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-byte" is invalid: spec.Byte: Invalid value: "!!": spec.Byte in body must be of type byte:
      "!!"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "!!": spec.Byte in body must be of type byte: "!!"'
      field: spec.Byte
