before:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: scaled
    namespace: corpus
  spec:
    captain: Ahab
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
