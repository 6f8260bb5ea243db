before:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: replaced
    namespace: corpus
  spec:
    routes:
    - match: a
do: update
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: replaced
    labels:
      a: b
    namespace: corpus
  spec:
    routes:
    - match: b
      priority: 10
answer:
  code: 200
  object:
    apiVersion: routes.corpus.example/v1
    kind: IngressRoute
    metadata:
      generation: 2
      labels:
        a: b
      name: replaced
      namespace: corpus
    spec:
      routes:
      - match: b
        priority: 10
