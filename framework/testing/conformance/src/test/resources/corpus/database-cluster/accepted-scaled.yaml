before:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: scaled
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
do: merge
subresource: scale
object:
  apiVersion: autoscaling/v1
  kind: Scale
  metadata:
    name: scaled
    namespace: corpus
  spec:
    replicas: 5
version: v1
answer:
  code: 200
  object:
    kind: Scale
    apiVersion: autoscaling/v1
    metadata:
      name: scaled
      namespace: corpus
    spec:
      replicas: 5
    status:
      replicas: 0
