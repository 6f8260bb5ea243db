do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: filter-mismatch
    namespace: corpus
  spec:
    rules:
    - filters:
      - type: URLRewrite
        requestRedirect: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "filter-mismatch" is invalid: [spec.rules[0].filters[0]: Invalid value: requestRedirect must be absent
      unless type is RequestRedirect, spec.rules[0].filters[0]: Invalid value: urlRewrite must be given for type URLRewrite]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: requestRedirect must be absent unless type is RequestRedirect'
      field: spec.rules[0].filters[0]
    - reason: FieldValueInvalid
      message: 'Invalid value: urlRewrite must be given for type URLRewrite'
      field: spec.rules[0].filters[0]
