do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: name-6
    namespace: corpus
  spec:
    name: abc
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: name-6
      namespace: corpus
    spec:
      name: abc
