do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: target-port-object
    namespace: corpus
  spec:
    selector: {}
    endpoints:
    - targetPort: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ServiceMonitor.watching.corpus.example "target-port-object" is invalid: [spec.endpoints[0].targetPort: Invalid value: "object":
      spec.endpoints[0].targetPort in body must be of type integer,string: "object", <nil>: Invalid value: "": "spec.endpoints[0].targetPort"
      must validate at least one schema (anyOf), spec.endpoints[0].targetPort: Invalid value: "object": spec.endpoints[0].targetPort in body must
      be of type integer: "object"]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.endpoints[0].targetPort" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "object": spec.endpoints[0].targetPort in body must be of type integer,string: "object"'
      field: spec.endpoints[0].targetPort
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "object": spec.endpoints[0].targetPort in body must be of type integer: "object"'
      field: spec.endpoints[0].targetPort
