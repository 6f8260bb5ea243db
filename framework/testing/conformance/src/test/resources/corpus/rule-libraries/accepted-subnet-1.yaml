do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: subnet-1
    namespace: corpus
  spec:
    subnet: 10.0.0.0/8
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: subnet-1
      namespace: corpus
    spec:
      subnet: 10.0.0.0/8
