about: An update in the old version drops what it does not know.
before:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: beta-update-drops-new
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    managed:
      roles:
      - name: app
do: update
object:
  apiVersion: db.corpus.example/v1beta1
  kind: DatabaseCluster
  metadata:
    name: beta-update-drops-new
    namespace: corpus
  spec:
    instances: 2
    storage:
      size: 10Gi
readAs: v1
answer:
  code: 200
  warnings:
  - 'db.corpus.example/v1beta1 DatabaseCluster goes away: use v1'
  object:
    apiVersion: db.corpus.example/v1beta1
    kind: DatabaseCluster
    metadata:
      generation: 2
      name: beta-update-drops-new
      namespace: corpus
    spec:
      failoverDelay: 0
      instances: 2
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
        generation: 2
        name: beta-update-drops-new
        namespace: corpus
      spec:
        failoverDelay: 0
        instances: 2
        monitoring:
          enablePodMonitor: false
        primaryUpdateStrategy: unsupervised
        storage:
          resizeInUseVolumes: true
          size: 10Gi
        switchoverDelay: 3600
