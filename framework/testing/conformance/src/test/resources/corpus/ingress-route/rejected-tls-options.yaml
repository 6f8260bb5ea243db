do: create
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: tls-options
    namespace: corpus
  spec:
    routes: []
    tls:
      options:
        name: ''
      store: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'IngressRoute.routes.corpus.example "tls-options" is invalid: [spec.tls.options.name: Invalid value: "": spec.tls.options.name in
      body should be at least 1 chars long, spec.tls.store.name: Required value]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": spec.tls.options.name in body should be at least 1 chars long'
      field: spec.tls.options.name
    - reason: FieldValueRequired
      message: Required value
      field: spec.tls.store.name
