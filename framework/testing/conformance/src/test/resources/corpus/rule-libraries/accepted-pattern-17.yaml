do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: pattern-17
    namespace: corpus
  spec:
    pattern: a1
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: pattern-17
      namespace: corpus
    spec:
      pattern: a1
