do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-ipv6
    namespace: corpus
  spec:
    Ipv6: 1.2.3.4
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-ipv6" is invalid: spec.Ipv6: Invalid value: "1.2.3.4": spec.Ipv6 in body must be of type
      ipv6: "1.2.3.4"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "1.2.3.4": spec.Ipv6 in body must be of type ipv6: "1.2.3.4"'
      field: spec.Ipv6
