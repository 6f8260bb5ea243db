do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: url-2
    namespace: corpus
  spec:
    url: https://a.corpus.example/x
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: url-2
      namespace: corpus
    spec:
      url: https://a.corpus.example/x
