before:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: grows
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
do: merge
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: grows
    namespace: corpus
  spec:
    storage:
      size: 20Gi
answer:
  code: 200
  object:
    apiVersion: db.corpus.example/v1
    kind: DatabaseCluster
    metadata:
      generation: 2
      name: grows
      namespace: corpus
    spec:
      failoverDelay: 0
      instances: 3
      monitoring:
        enablePodMonitor: false
      primaryUpdateStrategy: unsupervised
      storage:
        resizeInUseVolumes: true
        size: 20Gi
      switchoverDelay: 3600
