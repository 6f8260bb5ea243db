do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: blob-24
    namespace: corpus
  spec:
    blob: YWJj
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: blob-24
      namespace: corpus
    spec:
      blob: YWJj
