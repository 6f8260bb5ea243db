do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: ip-0
    namespace: corpus
  spec:
    ip: 10.0.0.1
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: ip-0
      namespace: corpus
    spec:
      ip: 10.0.0.1
