do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: enum-null
    namespace: corpus
  spec:
    enNull: b
    en: c
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Value.values.corpus.example "enum-null" is invalid: [spec.en: Unsupported value: "c": supported values: "a", "b", spec.enNull: Unsupported
      value: "b": supported values: "a", "null"]'
    causes:
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "c": supported values: "a", "b"'
      field: spec.en
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "b": supported values: "a", "null"'
      field: spec.enNull
