do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: ports
    namespace: corpus
  spec:
    selector:
      matchLabels:
        app: x
    portLevelMtls:
      '8080':
        mode: DISABLE
answer:
  code: 201
  object:
    apiVersion: servicemesh2.corpus.example/v1
    kind: PeerAuthentication
    metadata:
      generation: 1
      name: ports
      namespace: corpus
    spec:
      portLevelMtls:
        '8080':
          mode: DISABLE
      selector:
        matchLabels:
          app: x
