do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: open
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - {}
answer:
  code: 201
  object:
    apiVersion: cni.corpus.example/v1
    kind: NetworkPolicy
    metadata:
      generation: 1
      name: open
      namespace: corpus
    spec:
      endpointSelector: {}
      ingress:
      - {}
