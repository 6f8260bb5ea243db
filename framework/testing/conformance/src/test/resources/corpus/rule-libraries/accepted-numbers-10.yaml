do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: numbers-10
    namespace: corpus
  spec:
    numbers: []
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: numbers-10
      namespace: corpus
    spec:
      numbers: []
