do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: ratio-27
    namespace: corpus
  spec:
    ratio: 0.5
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: ratio-27
      namespace: corpus
    spec:
      ratio: 0.5
