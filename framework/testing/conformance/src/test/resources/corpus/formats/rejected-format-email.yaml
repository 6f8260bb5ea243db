do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-email
    namespace: corpus
  spec:
    Email: a@
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-email" is invalid: spec.Email: Invalid value: "a@": spec.Email in body must be of type
      email: "a@"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "a@": spec.Email in body must be of type email: "a@"'
      field: spec.Email
