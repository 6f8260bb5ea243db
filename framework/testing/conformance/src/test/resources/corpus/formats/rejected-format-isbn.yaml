do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-isbn
    namespace: corpus
  spec:
    Isbn: 032175104X1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-isbn" is invalid: spec.Isbn: Invalid value: "032175104X1": spec.Isbn in body must be of
      type isbn: "032175104X1"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "032175104X1": spec.Isbn in body must be of type isbn: "032175104X1"'
      field: spec.Isbn
