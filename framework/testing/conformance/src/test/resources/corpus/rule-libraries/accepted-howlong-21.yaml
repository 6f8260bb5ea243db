do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: howlong-21
    namespace: corpus
  spec:
    howLong: 90m
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: howlong-21
      namespace: corpus
    spec:
      howLong: 90m
