do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: size-number
    namespace: corpus
  spec:
    instances: 1
    storage:
      size: 2147483648
answer:
  code: 201
  object:
    apiVersion: db.corpus.example/v1
    kind: DatabaseCluster
    metadata:
      generation: 1
      name: size-number
      namespace: corpus
    spec:
      failoverDelay: 0
      instances: 1
      monitoring:
        enablePodMonitor: false
      primaryUpdateStrategy: unsupervised
      storage:
        resizeInUseVolumes: true
        size: 2147483648
      switchoverDelay: 3600
