do: create
object:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: created-right
    namespace: corpus
  spec:
    name: ok
answer:
  code: 201
  object:
    apiVersion: rules3.corpus.example/v1
    kind: Ratchet
    metadata:
      generation: 1
      name: created-right
      namespace: corpus
    spec:
      name: ok
