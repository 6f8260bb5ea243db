do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-cidr
    namespace: corpus
  spec:
    Cidr: 10.0.0.0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-cidr" is invalid: spec.Cidr: Invalid value: "10.0.0.0": spec.Cidr in body must be of type
      cidr: "10.0.0.0"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "10.0.0.0": spec.Cidr in body must be of type cidr: "10.0.0.0"'
      field: spec.Cidr
