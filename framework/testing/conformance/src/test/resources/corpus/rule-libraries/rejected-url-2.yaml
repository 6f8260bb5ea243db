do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: url-2
    namespace: corpus
  spec:
    url: http://a.b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "url-2" is invalid: [spec.url: Invalid value: "http://a.b": https only, spec.url: Invalid value: "http://a.b":
      host elsewhere]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "http://a.b": host elsewhere'
      field: spec.url
    - reason: FieldValueInvalid
      message: 'Invalid value: "http://a.b": https only'
      field: spec.url
