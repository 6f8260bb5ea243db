do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: selector-missing
    namespace: corpus
  spec:
    endpoints:
    - port: 80
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ServiceMonitor.watching.corpus.example "selector-missing" is invalid: [spec.endpoints[0].port: Invalid value: "integer": spec.endpoints[0].port
      in body must be of type string: "integer", spec.selector: Required value]'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.endpoints[0].port in body must be of type string: "integer"'
      field: spec.endpoints[0].port
    - reason: FieldValueRequired
      message: Required value
      field: spec.selector
