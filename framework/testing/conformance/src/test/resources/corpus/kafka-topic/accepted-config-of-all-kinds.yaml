do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: config-of-all-kinds
    namespace: corpus
  spec:
    partitions: 3
    config:
      retention.ms: 604800000
      cleanup.policy: compact
      preallocate: true
      ratio: 0.5
      nothing: null
      list:
      - a
      - 1
answer:
  code: 201
  object:
    apiVersion: messaging.corpus.example/v1
    kind: Topic
    metadata:
      generation: 1
      name: config-of-all-kinds
      namespace: corpus
    spec:
      config:
        cleanup.policy: compact
        list:
        - a
        - 1
        nothing: null
        preallocate: true
        ratio: 0.5
        retention.ms: 604800000
      partitions: 3
