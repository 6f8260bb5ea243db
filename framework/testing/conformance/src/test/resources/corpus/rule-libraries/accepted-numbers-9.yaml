do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: numbers-9
    namespace: corpus
  spec:
    numbers:
    - 1
    - 50
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: numbers-9
      namespace: corpus
    spec:
      numbers:
      - 1
      - 50
