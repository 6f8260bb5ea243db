do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-uuid3
    namespace: corpus
  spec:
    Uuid3: 6ba7b810-9dad-11d1-80b4-00c04fd430c8
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-uuid3" is invalid: spec.Uuid3: Invalid value: "6ba7b810-9dad-11d1-80b4-00c04fd430c8": spec.Uuid3
      in body must be of type uuid3: "6ba7b810-9dad-11d1-80b4-00c04fd430c8"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "6ba7b810-9dad-11d1-80b4-00c04fd430c8": spec.Uuid3 in body must be of type uuid3: "6ba7b810-9dad-11d1-80b4-00c04fd430c8"'
      field: spec.Uuid3
