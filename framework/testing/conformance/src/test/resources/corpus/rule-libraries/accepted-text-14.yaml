do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: text-14
    namespace: corpus
  spec:
    text: a-b
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: text-14
      namespace: corpus
    spec:
      text: a-b
