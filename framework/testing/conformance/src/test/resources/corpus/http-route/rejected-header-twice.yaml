do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: header-twice
    namespace: corpus
  spec:
    rules:
    - matches:
      - headers:
        - name: a
          value: '1'
        - name: a
          value: '2'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "header-twice" is invalid: spec.rules[0].matches[0].headers[1]: Duplicate value: {"name":"a"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"name":"a"}'
      field: spec.rules[0].matches[0].headers[1]
