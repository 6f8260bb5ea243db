do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-ssn
    namespace: corpus
  spec:
    Ssn: '1111'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-ssn" is invalid: spec.Ssn: Invalid value: "1111": spec.Ssn in body must be of type ssn:
      "1111"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "1111": spec.Ssn in body must be of type ssn: "1111"'
      field: spec.Ssn
