do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: names-twice
    namespace: corpus
  spec:
    rules:
    - name: a
    - name: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "names-twice" is invalid: spec.rules: Invalid value: each rule has a name of its own'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: each rule has a name of its own'
      field: spec.rules
