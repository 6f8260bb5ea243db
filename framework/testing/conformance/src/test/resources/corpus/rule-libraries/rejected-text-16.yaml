do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: text-16
    namespace: corpus
  spec:
    text: '0 '
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "text-16" is invalid: [spec.text: Invalid value: "0 ": begins with 0, spec.text: Invalid value: "0 ":
      spaces around]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "0 ": begins with 0'
      field: spec.text
    - reason: FieldValueInvalid
      message: 'Invalid value: "0 ": spaces around'
      field: spec.text
