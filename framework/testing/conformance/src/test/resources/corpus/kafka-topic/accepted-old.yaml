do: create
object:
  apiVersion: messaging.corpus.example/v1beta2
  kind: Topic
  metadata:
    name: old
    namespace: corpus
  spec:
    partitions: 1
    listeners:
    - 1
readAs: v1
answer:
  code: 201
  warnings:
  - unknown field "spec.listeners"
  object:
    apiVersion: messaging.corpus.example/v1beta2
    kind: Topic
    metadata:
      generation: 1
      name: old
      namespace: corpus
    spec:
      partitions: 1
  read:
    code: 200
    object:
      apiVersion: messaging.corpus.example/v1
      kind: Topic
      metadata:
        generation: 1
        name: old
        namespace: corpus
      spec:
        partitions: 1
