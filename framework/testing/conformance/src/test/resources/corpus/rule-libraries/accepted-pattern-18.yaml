do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: pattern-18
    namespace: corpus
  spec:
    pattern: '1.2'
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: pattern-18
      namespace: corpus
    spec:
      pattern: '1.2'
