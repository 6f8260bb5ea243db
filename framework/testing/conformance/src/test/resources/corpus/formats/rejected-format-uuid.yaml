do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-uuid
    namespace: corpus
  spec:
    Uuid: 6ba7b810
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-uuid" is invalid: spec.Uuid: Invalid value: "6ba7b810": spec.Uuid in body must be of type
      uuid: "6ba7b810"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "6ba7b810": spec.Uuid in body must be of type uuid: "6ba7b810"'
      field: spec.Uuid
