do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: empty
    namespace: corpus
  spec: {}
answer:
  code: 201
  object:
    apiVersion: storage.corpus.example/v1
    kind: StorageCluster
    metadata:
      generation: 1
      name: empty
      namespace: corpus
    spec:
      mon:
        count: 3
