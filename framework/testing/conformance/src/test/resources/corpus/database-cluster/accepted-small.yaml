do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: small
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
answer:
  code: 201
  object:
    apiVersion: db.corpus.example/v1
    kind: DatabaseCluster
    metadata:
      generation: 1
      name: small
      namespace: corpus
    spec:
      failoverDelay: 0
      instances: 3
      monitoring:
        enablePodMonitor: false
      primaryUpdateStrategy: unsupervised
      storage:
        resizeInUseVolumes: true
        size: 10Gi
      switchoverDelay: 3600
