before:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: paused
    namespace: corpus
  spec:
    schedule: '@daily'
    template: {}
do: merge
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: paused
    namespace: corpus
  spec:
    paused: true
answer:
  code: 200
  object:
    apiVersion: backup.corpus.example/v1
    kind: Schedule
    metadata:
      generation: 2
      name: paused
      namespace: corpus
    spec:
      paused: true
      schedule: '@daily'
      template:
        includedNamespaces:
        - '*'
        storageLocation: default
