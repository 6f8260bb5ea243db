do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: version-11
    namespace: corpus
  spec:
    version: 1.3.0
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: version-11
      namespace: corpus
    spec:
      version: 1.3.0
