do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: both-29
    namespace: corpus
  spec:
    both: 100%
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: both-29
      namespace: corpus
    spec:
      both: 100%
