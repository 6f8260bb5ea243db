do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: plain
    namespace: corpus
  spec:
    hosts:
    - a
    http:
    - route:
      - destination:
          host: a
answer:
  code: 201
  object:
    apiVersion: servicemesh.corpus.example/v1
    kind: VirtualService
    metadata:
      generation: 1
      name: plain
      namespace: corpus
    spec:
      hosts:
      - a
      http:
      - route:
        - destination:
            host: a
