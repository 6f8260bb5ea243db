do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: optional-32
    namespace: corpus
  spec:
    optional:
      a: '1'
      b: '2'
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: optional-32
      namespace: corpus
    spec:
      optional:
        a: '1'
        b: '2'
