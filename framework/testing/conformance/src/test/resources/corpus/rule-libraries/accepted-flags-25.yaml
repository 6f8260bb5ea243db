do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: flags-25
    namespace: corpus
  spec:
    flags:
      a: true
      b: false
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: flags-25
      namespace: corpus
    spec:
      flags:
        a: true
        b: false
