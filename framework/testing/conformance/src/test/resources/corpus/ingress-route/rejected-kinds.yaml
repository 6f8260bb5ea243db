do: create
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: kinds
    namespace: corpus
  spec:
    routes:
    - match: x
      kind: Route
      services:
      - name: a
        strategy: random
        kind: Pod
        port: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'IngressRoute.routes.corpus.example "kinds" is invalid: [spec.routes[0].kind: Unsupported value: "Route": supported values: "Rule",
      spec.routes[0].services[0].kind: Unsupported value: "Pod": supported values: "Service", "TraefikService", spec.routes[0].services[0].port:
      Invalid value: "array": spec.routes[0].services[0].port in body must be of type integer,string: "array", <nil>: Invalid value: "": "spec.routes[0].services[0].port"
      must validate at least one schema (anyOf), spec.routes[0].services[0].port: Invalid value: "array": spec.routes[0].services[0].port in body
      must be of type integer: "array", spec.routes[0].services[0].strategy: Unsupported value: "random": supported values: "wrr", "p2c", "hrw",
      "leasttime", "RoundRobin"]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.routes[0].services[0].port" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Route": supported values: "Rule"'
      field: spec.routes[0].kind
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Pod": supported values: "Service", "TraefikService"'
      field: spec.routes[0].services[0].kind
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.routes[0].services[0].port in body must be of type integer,string: "array"'
      field: spec.routes[0].services[0].port
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.routes[0].services[0].port in body must be of type integer: "array"'
      field: spec.routes[0].services[0].port
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "random": supported values: "wrr", "p2c", "hrw", "leasttime", "RoundRobin"'
      field: spec.routes[0].services[0].strategy
