do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-hexcolor
    namespace: corpus
  spec:
    Hexcolor: ffaa0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-hexcolor" is invalid: spec.Hexcolor: Invalid value: "ffaa0": spec.Hexcolor in body must
      be of type hexcolor: "ffaa0"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "ffaa0": spec.Hexcolor in body must be of type hexcolor: "ffaa0"'
      field: spec.Hexcolor
