do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: strict
    namespace: corpus
  spec:
    mtls:
      mode: STRICT
answer:
  code: 201
  object:
    apiVersion: servicemesh2.corpus.example/v1
    kind: PeerAuthentication
    metadata:
      generation: 1
      name: strict
      namespace: corpus
    spec:
      mtls:
        mode: STRICT
