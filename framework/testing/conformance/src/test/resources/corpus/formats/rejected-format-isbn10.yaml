do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-isbn10
    namespace: corpus
  spec:
    Isbn10: '9780321751041'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-isbn10" is invalid: spec.Isbn10: Invalid value: "9780321751041": spec.Isbn10 in body must
      be of type isbn10: "9780321751041"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "9780321751041": spec.Isbn10 in body must be of type isbn10: "9780321751041"'
      field: spec.Isbn10
