do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-creditcard
    namespace: corpus
  spec:
    Creditcard: '4111'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-creditcard" is invalid: spec.Creditcard: Invalid value: "4111": spec.Creditcard in body
      must be of type creditcard: "4111"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "4111": spec.Creditcard in body must be of type creditcard: "4111"'
      field: spec.Creditcard
