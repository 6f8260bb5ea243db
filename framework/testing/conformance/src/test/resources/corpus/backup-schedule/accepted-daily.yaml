do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: daily
    namespace: corpus
  spec:
    schedule: 0 3 * * *
    template: {}
answer:
  code: 201
  object:
    apiVersion: backup.corpus.example/v1
    kind: Schedule
    metadata:
      generation: 1
      name: daily
      namespace: corpus
    spec:
      paused: false
      schedule: 0 3 * * *
      template:
        includedNamespaces:
        - '*'
        storageLocation: default
