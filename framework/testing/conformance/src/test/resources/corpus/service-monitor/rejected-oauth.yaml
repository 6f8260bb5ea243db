do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: oauth
    namespace: corpus
  spec:
    selector: {}
    endpoints:
    - oauth2:
        clientId: {}
        tokenUrl: ''
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ServiceMonitor.watching.corpus.example "oauth" is invalid: [spec.endpoints[0].oauth2.tokenUrl: Invalid value: "": spec.endpoints[0].oauth2.tokenUrl
      in body should be at least 1 chars long, spec.endpoints[0].oauth2.clientSecret: Required value]'
    causes:
    - reason: FieldValueRequired
      message: Required value
      field: spec.endpoints[0].oauth2.clientSecret
    - reason: FieldValueInvalid
      message: 'Invalid value: "": spec.endpoints[0].oauth2.tokenUrl in body should be at least 1 chars long'
      field: spec.endpoints[0].oauth2.tokenUrl
