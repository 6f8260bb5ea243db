do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: timeouts
    namespace: corpus
  spec:
    rules:
    - timeouts:
        request: 1s
        backendRequest: 2s
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "timeouts" is invalid: spec.rules[0].timeouts: Invalid value: backendRequest must not be longer than
      request'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: backendRequest must not be longer than request'
      field: spec.rules[0].timeouts
