do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-isbn13
    namespace: corpus
  spec:
    Isbn13: '0321751043'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-isbn13" is invalid: spec.Isbn13: Invalid value: "0321751043": spec.Isbn13 in body must
      be of type isbn13: "0321751043"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "0321751043": spec.Isbn13 in body must be of type isbn13: "0321751043"'
      field: spec.Isbn13
