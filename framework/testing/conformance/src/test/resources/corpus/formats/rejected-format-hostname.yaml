do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-hostname
    namespace: corpus
  spec:
    Hostname: -a.b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-hostname" is invalid: spec.Hostname: Invalid value: "-a.b": spec.Hostname in body must
      be of type hostname: "-a.b"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "-a.b": spec.Hostname in body must be of type hostname: "-a.b"'
      field: spec.Hostname
