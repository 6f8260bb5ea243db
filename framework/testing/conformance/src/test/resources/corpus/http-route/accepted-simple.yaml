do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: simple
    namespace: corpus
  spec:
    parentRefs:
    - name: gw
    hostnames:
    - '*.corpus.example'
    rules:
    - backendRefs:
      - name: web
        port: 80
answer:
  code: 201
  object:
    apiVersion: mesh.corpus.example/v1
    kind: HTTPRoute
    metadata:
      generation: 1
      name: simple
      namespace: corpus
    spec:
      hostnames:
      - '*.corpus.example'
      parentRefs:
      - group: mesh.corpus.example
        kind: Gateway
        name: gw
      rules:
      - backendRefs:
        - group: ''
          kind: Service
          name: web
          port: 80
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /
