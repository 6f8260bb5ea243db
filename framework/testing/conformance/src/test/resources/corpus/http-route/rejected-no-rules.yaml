do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: no-rules
    namespace: corpus
  spec:
    rules: []
    hostnames:
    - A_B
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "no-rules" is invalid: [spec.hostnames[0]: Invalid value: "A_B": spec.hostnames[0] in body should
      match ''^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'', spec.rules: Invalid value: 0: spec.rules in body should
      have at least 1 items]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "A_B": spec.hostnames[0] in body should match ''^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'''
      field: spec.hostnames[0]
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.rules in body should have at least 1 items'
      field: spec.rules
