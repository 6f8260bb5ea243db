do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: howlong-22
    namespace: corpus
  spec:
    howLong: 1s
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: howlong-22
      namespace: corpus
    spec:
      howLong: 1s
