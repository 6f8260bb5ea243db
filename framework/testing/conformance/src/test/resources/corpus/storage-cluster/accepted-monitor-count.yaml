before:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: monitor-count
    namespace: corpus
  spec:
    dataDirHostPath: /a
do: merge
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: monitor-count
    namespace: corpus
  spec:
    mon:
      count: 5
    network:
      provider: host
answer:
  code: 200
  object:
    apiVersion: storage.corpus.example/v1
    kind: StorageCluster
    metadata:
      generation: 2
      name: monitor-count
      namespace: corpus
    spec:
      dataDirHostPath: /a
      mon:
        count: 5
      network:
        provider: host
