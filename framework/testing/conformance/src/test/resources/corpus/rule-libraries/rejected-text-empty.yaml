do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: text-empty
    namespace: corpus
  spec:
    text: ''
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "text-empty" is invalid: [spec.text: Invalid value: "": only x, spec.text: Invalid value: "string": index
      out of range: 1 evaluating rule: begins with 9]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": only x'
      field: spec.text
    - reason: FieldValueInvalid
      message: 'Invalid value: "string": index out of range: 1 evaluating rule: begins with 9'
      field: spec.text
