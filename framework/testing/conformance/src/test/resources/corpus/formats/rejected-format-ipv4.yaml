do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-ipv4
    namespace: corpus
  spec:
    Ipv4: ::1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-ipv4" is invalid: spec.Ipv4: Invalid value: "::1": spec.Ipv4 in body must be of type ipv4:
      "::1"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "::1": spec.Ipv4 in body must be of type ipv4: "::1"'
      field: spec.Ipv4
