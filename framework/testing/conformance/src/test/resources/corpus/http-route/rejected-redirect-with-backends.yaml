do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: redirect-with-backends
    namespace: corpus
  spec:
    rules:
    - filters:
      - type: RequestRedirect
        requestRedirect:
          statusCode: 404
          port: 70000
      backendRefs:
      - name: web
        port: 80
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "redirect-with-backends" is invalid: [spec.rules[0].filters[0].requestRedirect.port: Invalid value:
      70000: spec.rules[0].filters[0].requestRedirect.port in body should be less than or equal to 65535, spec.rules[0].filters[0].requestRedirect.statusCode:
      Unsupported value: 404: supported values: "301", "302", "303", "307", "308", <nil>: Invalid value: null: some validation rules were not
      checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 70000: spec.rules[0].filters[0].requestRedirect.port in body should be less than or equal to 65535'
      field: spec.rules[0].filters[0].requestRedirect.port
    - reason: FieldValueNotSupported
      message: 'Unsupported value: 404: supported values: "301", "302", "303", "307", "308"'
      field: spec.rules[0].filters[0].requestRedirect.statusCode
