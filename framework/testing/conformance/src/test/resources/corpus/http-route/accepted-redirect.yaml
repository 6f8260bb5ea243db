do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: redirect
    namespace: corpus
  spec:
    rules:
    - matches:
      - path: {}
      - path:
          type: RegularExpression
          value: ^/a.*
      - headers:
        - name: X-A
          value: '1'
        method: GET
      filters:
      - type: RequestRedirect
        requestRedirect:
          scheme: https
answer:
  code: 201
  object:
    apiVersion: mesh.corpus.example/v1
    kind: HTTPRoute
    metadata:
      generation: 1
      name: redirect
      namespace: corpus
    spec:
      rules:
      - filters:
        - requestRedirect:
            scheme: https
            statusCode: 302
          type: RequestRedirect
        matches:
        - path:
            type: PathPrefix
            value: /
        - path:
            type: RegularExpression
            value: ^/a.*
        - headers:
          - name: X-A
            type: Exact
            value: '1'
          method: GET
          path:
            type: PathPrefix
            value: /
