do: create
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: rate
    namespace: corpus
  spec:
    routes: []
    rateLimit:
      period: 1m
      average: 9007199254740993
answer:
  code: 201
  object:
    apiVersion: routes.corpus.example/v1
    kind: IngressRoute
    metadata:
      generation: 1
      name: rate
      namespace: corpus
    spec:
      rateLimit:
        average: 9007199254740993
        period: 1m
      routes: []
