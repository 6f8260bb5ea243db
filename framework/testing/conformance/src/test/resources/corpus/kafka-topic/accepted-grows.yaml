before:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: grows
    namespace: corpus
  spec:
    partitions: 3
do: merge
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: grows
    namespace: corpus
  spec:
    partitions: 6
answer:
  code: 200
  object:
    apiVersion: messaging.corpus.example/v1
    kind: Topic
    metadata:
      generation: 2
      name: grows
      namespace: corpus
    spec:
      partitions: 6
