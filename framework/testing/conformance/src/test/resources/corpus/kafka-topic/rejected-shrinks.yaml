before:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: shrinks
    namespace: corpus
  spec:
    partitions: 3
do: merge
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: shrinks
    namespace: corpus
  spec:
    partitions: 2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "shrinks" is invalid: spec.partitions: Invalid value: 2: partitions only grow'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 2: partitions only grow'
      field: spec.partitions
