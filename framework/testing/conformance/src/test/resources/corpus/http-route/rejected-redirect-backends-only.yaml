do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: redirect-backends-only
    namespace: corpus
  spec:
    rules:
    - filters:
      - type: RequestRedirect
        requestRedirect: {}
      backendRefs:
      - name: web
        port: 80
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "redirect-backends-only" is invalid: spec.rules[0]: Invalid value: a redirect has no backends'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a redirect has no backends'
      field: spec.rules[0]
