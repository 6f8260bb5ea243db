about: An enum that lists null still refuses it.
do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: null-in-enum
    namespace: corpus
  spec:
    enNull: null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Value.values.corpus.example "null-in-enum" is invalid: spec.enNull: Unsupported value: null: supported values: "a", "null"'
    causes:
    - reason: FieldValueNotSupported
      message: 'Unsupported value: null: supported values: "a", "null"'
      field: spec.enNull
