before:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: changed
    namespace: corpus
  spec:
    Email: a@b.example
do: merge
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: changed
    namespace: corpus
  spec:
    Email: nobody
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "changed" is invalid: spec.Email: Invalid value: "nobody": spec.Email in body must be of type email:
      "nobody"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "nobody": spec.Email in body must be of type email: "nobody"'
      field: spec.Email
