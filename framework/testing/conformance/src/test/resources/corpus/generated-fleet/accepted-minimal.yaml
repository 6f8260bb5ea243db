do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: minimal
    namespace: corpus
  spec:
    captain: Ahab
answer:
  code: 201
  object:
    apiVersion: generated.corpus.example/v1
    kind: Fleet
    metadata:
      generation: 1
      name: minimal
      namespace: corpus
    spec:
      captain: Ahab
      engine: DIESEL
      maxShips: 10
      minShips: 1
      ships: 1
