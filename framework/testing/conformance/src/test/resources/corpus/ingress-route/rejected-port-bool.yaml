do: create
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: port-bool
    namespace: corpus
  spec:
    routes:
    - match: x
      services:
      - name: x
        port: true
        healthCheck:
          interval: 1.5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'IngressRoute.routes.corpus.example "port-bool" is invalid: [spec.routes[0].services[0].port: Invalid value: "boolean": spec.routes[0].services[0].port
      in body must be of type integer,string: "boolean", <nil>: Invalid value: "": "spec.routes[0].services[0].port" must validate at least one
      schema (anyOf), spec.routes[0].services[0].port: Invalid value: "boolean": spec.routes[0].services[0].port in body must be of type integer:
      "boolean", spec.routes[0].services[0].healthCheck.interval: Invalid value: "number": spec.routes[0].services[0].healthCheck.interval in
      body must be of type integer,string: "number", <nil>: Invalid value: "": "spec.routes[0].services[0].healthCheck.interval" must validate
      at least one schema (anyOf), spec.routes[0].services[0].healthCheck.interval: Invalid value: "number": spec.routes[0].services[0].healthCheck.interval
      in body must be of type integer: "number", <nil>: Invalid value: "": Checked value must be of type integer (default format) in spec.routes[0].services[0].healthCheck.interval]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.routes[0].services[0].healthCheck.interval" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.routes[0].services[0].port" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer (default format) in spec.routes[0].services[0].healthCheck.interval'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.routes[0].services[0].healthCheck.interval in body must be of type integer,string: "number"'
      field: spec.routes[0].services[0].healthCheck.interval
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.routes[0].services[0].healthCheck.interval in body must be of type integer: "number"'
      field: spec.routes[0].services[0].healthCheck.interval
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.routes[0].services[0].port in body must be of type integer,string: "boolean"'
      field: spec.routes[0].services[0].port
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.routes[0].services[0].port in body must be of type integer: "boolean"'
      field: spec.routes[0].services[0].port
