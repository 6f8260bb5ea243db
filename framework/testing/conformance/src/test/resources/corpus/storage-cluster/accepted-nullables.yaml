do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: nullables
    namespace: corpus
  spec:
    mgr: null
    network: null
    storage:
      storageClassDeviceSets: null
    placement: null
    mon: null
answer:
  code: 201
  object:
    apiVersion: storage.corpus.example/v1
    kind: StorageCluster
    metadata:
      generation: 1
      name: nullables
      namespace: corpus
    spec:
      mgr: null
      mon:
        count: 3
      network: null
      placement: null
      storage:
        storageClassDeviceSets: null
