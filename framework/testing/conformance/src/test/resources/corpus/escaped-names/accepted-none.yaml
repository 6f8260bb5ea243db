do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: none
    namespace: corpus
  spec: {}
answer:
  code: 201
  object:
    apiVersion: rules5.corpus.example/v1
    kind: Escaped
    metadata:
      generation: 1
      name: none
      namespace: corpus
    spec: {}
