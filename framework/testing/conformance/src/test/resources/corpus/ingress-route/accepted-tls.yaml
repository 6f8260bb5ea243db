do: create
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: tls
    namespace: corpus
  spec:
    routes: []
    tls: {}
answer:
  code: 201
  object:
    apiVersion: routes.corpus.example/v1
    kind: IngressRoute
    metadata:
      generation: 1
      name: tls
      namespace: corpus
    spec:
      routes: []
      tls: {}
