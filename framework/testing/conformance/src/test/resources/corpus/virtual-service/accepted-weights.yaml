before:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: weights
    namespace: corpus
  spec:
    hosts:
    - a
    http:
    - route:
      - destination:
          host: a
do: merge
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: weights
    namespace: corpus
  spec:
    http:
    - route:
      - destination:
          host: a
        weight: 20
      - destination:
          host: b
        weight: 80
answer:
  code: 200
  object:
    apiVersion: servicemesh.corpus.example/v1
    kind: VirtualService
    metadata:
      generation: 2
      name: weights
      namespace: corpus
    spec:
      hosts:
      - a
      http:
      - route:
        - destination:
            host: a
          weight: 20
        - destination:
            host: b
          weight: 80
