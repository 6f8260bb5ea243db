do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: both-30
    namespace: corpus
  spec:
    both: 6
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: both-30
      namespace: corpus
    spec:
      both: 6
