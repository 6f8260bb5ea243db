do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: target-port
    namespace: corpus
  spec:
    selector: {}
    endpoints:
    - targetPort: 1.5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ServiceMonitor.watching.corpus.example "target-port" is invalid: [spec.endpoints[0].targetPort: Invalid value: "number": spec.endpoints[0].targetPort
      in body must be of type integer,string: "number", <nil>: Invalid value: "": "spec.endpoints[0].targetPort" must validate at least one schema
      (anyOf), spec.endpoints[0].targetPort: Invalid value: "number": spec.endpoints[0].targetPort in body must be of type integer: "number",
      <nil>: Invalid value: "": Checked value must be of type integer (default format) in spec.endpoints[0].targetPort]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.endpoints[0].targetPort" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer (default format) in spec.endpoints[0].targetPort'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.endpoints[0].targetPort in body must be of type integer,string: "number"'
      field: spec.endpoints[0].targetPort
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.endpoints[0].targetPort in body must be of type integer: "number"'
      field: spec.endpoints[0].targetPort
