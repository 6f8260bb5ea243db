do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-mac
    namespace: corpus
  spec:
    Mac: 01:23
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-mac" is invalid: spec.Mac: Invalid value: "01:23": spec.Mac in body must be of type mac:
      "01:23"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "01:23": spec.Mac in body must be of type mac: "01:23"'
      field: spec.Mac
