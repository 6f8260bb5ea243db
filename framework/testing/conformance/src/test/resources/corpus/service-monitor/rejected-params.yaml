do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: params
    namespace: corpus
  spec:
    selector: {}
    endpoints:
    - params:
        a: b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ServiceMonitor.watching.corpus.example "params" is invalid: spec.endpoints[0].params.a: Invalid value: "string": spec.endpoints[0].params.a
      in body must be of type array: "string"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.endpoints[0].params.a in body must be of type array: "string"'
      field: spec.endpoints[0].params.a
