do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: no-port
    namespace: corpus
  spec:
    rules:
    - backendRefs:
      - name: web
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "no-port" is invalid: spec.rules[0].backendRefs[0]: Invalid value: a port is needed for a Service'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a port is needed for a Service'
      field: spec.rules[0].backendRefs[0]
