do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: ratio-28
    namespace: corpus
  spec:
    ratio: 3
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: ratio-28
      namespace: corpus
    spec:
      ratio: 3
