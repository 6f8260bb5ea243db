about: The old version warns; what only it knows stays readable in it.
do: create
object:
  apiVersion: db.corpus.example/v1beta1
  kind: DatabaseCluster
  metadata:
    name: beta
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    description: hello
readAs: v1
answer:
  code: 201
  warnings:
  - 'db.corpus.example/v1beta1 DatabaseCluster goes away: use v1'
  object:
    apiVersion: db.corpus.example/v1beta1
    kind: DatabaseCluster
    metadata:
      generation: 1
      name: beta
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
  read:
    code: 200
    object:
      apiVersion: db.corpus.example/v1
      kind: DatabaseCluster
      metadata:
        generation: 1
        name: beta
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
