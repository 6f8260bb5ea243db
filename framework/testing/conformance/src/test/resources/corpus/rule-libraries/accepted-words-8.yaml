do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: words-8
    namespace: corpus
  spec:
    words: []
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: words-8
      namespace: corpus
    spec:
      words: []
