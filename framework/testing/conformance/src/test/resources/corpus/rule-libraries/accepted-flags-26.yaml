do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: flags-26
    namespace: corpus
  spec:
    flags:
      x: true
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: flags-26
      namespace: corpus
    spec:
      flags:
        x: true
