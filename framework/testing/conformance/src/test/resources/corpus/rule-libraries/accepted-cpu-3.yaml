do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: cpu-3
    namespace: corpus
  spec:
    cpu: 100m
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: cpu-3
      namespace: corpus
    spec:
      cpu: 100m
