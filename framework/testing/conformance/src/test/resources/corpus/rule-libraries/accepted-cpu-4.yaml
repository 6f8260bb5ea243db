do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: cpu-4
    namespace: corpus
  spec:
    cpu: 2
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: cpu-4
      namespace: corpus
    spec:
      cpu: 2
