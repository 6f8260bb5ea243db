do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: version-12
    namespace: corpus
  spec:
    version: 4.5.6-rc.1
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: version-12
      namespace: corpus
    spec:
      version: 4.5.6-rc.1
