do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: text-14
    namespace: corpus
  spec:
    text: A-b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "text-14" is invalid: spec.text: Invalid value: "A-b": lower case only'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "A-b": lower case only'
      field: spec.text
