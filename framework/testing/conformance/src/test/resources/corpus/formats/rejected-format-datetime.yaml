do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-datetime
    namespace: corpus
  spec:
    Datetime: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-datetime" is invalid: spec.Datetime: Invalid value: "x": spec.Datetime in body must be
      of type datetime: "x"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "x": spec.Datetime in body must be of type datetime: "x"'
      field: spec.Datetime
