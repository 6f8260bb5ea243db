before:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: shrinks-by-scale
    namespace: corpus
  spec:
    partitions: 3
do: merge
subresource: scale
object:
  apiVersion: autoscaling/v1
  kind: Scale
  metadata:
    name: shrinks-by-scale
    namespace: corpus
  spec:
    replicas: 1
version: v1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "shrinks-by-scale" is invalid: spec.partitions: Invalid value: 1: partitions only grow'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 1: partitions only grow'
      field: spec.partitions
