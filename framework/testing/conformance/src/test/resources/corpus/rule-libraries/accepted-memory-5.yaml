do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: memory-5
    namespace: corpus
  spec:
    memory: 1Gi
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: memory-5
      namespace: corpus
    spec:
      memory: 1Gi
