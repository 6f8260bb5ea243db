before:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: less
    namespace: corpus
  spec:
    mtls:
      mode: STRICT
do: merge
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: less
    namespace: corpus
  spec:
    mtls: null
answer:
  code: 200
  object:
    apiVersion: servicemesh2.corpus.example/v1
    kind: PeerAuthentication
    metadata:
      generation: 2
      name: less
      namespace: corpus
    spec: {}
