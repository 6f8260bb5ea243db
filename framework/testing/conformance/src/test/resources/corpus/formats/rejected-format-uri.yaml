do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-uri
    namespace: corpus
  spec:
    Uri: not a uri
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-uri" is invalid: spec.Uri: Invalid value: "not a uri": spec.Uri in body must be of type
      uri: "not a uri"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "not a uri": spec.Uri in body must be of type uri: "not a uri"'
      field: spec.Uri
