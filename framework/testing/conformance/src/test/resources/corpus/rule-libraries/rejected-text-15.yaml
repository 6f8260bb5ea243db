do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: text-15
    namespace: corpus
  spec:
    text: a-b-c-d
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "text-15" is invalid: spec.text: Invalid value: "a-b-c-d": three parts at most'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "a-b-c-d": three parts at most'
      field: spec.text
