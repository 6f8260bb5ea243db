do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: no-spec
    namespace: corpus
answer:
  code: 201
  object:
    apiVersion: secrets.corpus.example/v1
    kind: ExternalSecret
    metadata:
      generation: 1
      name: no-spec
      namespace: corpus
