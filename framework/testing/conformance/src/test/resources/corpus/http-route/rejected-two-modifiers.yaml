do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: two-modifiers
    namespace: corpus
  spec:
    rules:
    - filters:
      - type: RequestHeaderModifier
        requestHeaderModifier: {}
      - type: RequestHeaderModifier
        requestHeaderModifier: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "two-modifiers" is invalid: spec.rules[0].filters: Invalid value: one RequestHeaderModifier at most'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: one RequestHeaderModifier at most'
      field: spec.rules[0].filters
