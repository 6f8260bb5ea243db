do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-duration
    namespace: corpus
  spec:
    Duration: 1 parsec
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-duration" is invalid: spec.Duration: Invalid value: "1 parsec": spec.Duration in body must
      be of type duration: "1 parsec"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "1 parsec": spec.Duration in body must be of type duration: "1 parsec"'
      field: spec.Duration
