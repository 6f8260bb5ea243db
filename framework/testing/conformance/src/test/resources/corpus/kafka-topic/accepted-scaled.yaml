before:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: scaled
    namespace: corpus
  spec:
    partitions: 3
do: merge
subresource: scale
object:
  apiVersion: autoscaling/v1
  kind: Scale
  metadata:
    name: scaled
    namespace: corpus
  spec:
    replicas: 9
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
      replicas: 9
    status:
      replicas: 0
