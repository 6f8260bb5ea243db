do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: version-13
    namespace: corpus
  spec:
    version: 2.0.0+b
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: version-13
      namespace: corpus
    spec:
      version: 2.0.0+b
