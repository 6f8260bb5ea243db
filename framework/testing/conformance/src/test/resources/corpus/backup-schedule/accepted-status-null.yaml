before:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: status-null
    namespace: corpus
  spec:
    schedule: '@daily'
    template: {}
do: update
subresource: status
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: status-null
    namespace: corpus
  spec: {}
  status:
    phase: New
    lastBackup: null
    lastSkipped: '2026-01-01T00:00:00Z'
answer:
  code: 200
  object:
    apiVersion: backup.corpus.example/v1
    kind: Schedule
    metadata:
      generation: 1
      name: status-null
      namespace: corpus
    spec:
      paused: false
      schedule: '@daily'
      template:
        includedNamespaces:
        - '*'
        storageLocation: default
    status:
      lastBackup: null
      lastSkipped: '2026-01-01T00:00:00Z'
      phase: New
