do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: empty
    namespace: corpus
  spec: {}
answer:
  code: 201
  object:
    apiVersion: servicemesh2.corpus.example/v1
    kind: PeerAuthentication
    metadata:
      generation: 1
      name: empty
      namespace: corpus
    spec: {}
