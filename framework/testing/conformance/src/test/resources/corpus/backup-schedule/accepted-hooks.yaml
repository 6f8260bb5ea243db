do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: hooks
    namespace: corpus
  spec:
    schedule: '@every 6h'
    template:
      ttl: 72h
      hooks:
        resources:
        - name: a
          pre:
          - exec:
              command:
              - sync
              onError: Fail
answer:
  code: 201
  object:
    apiVersion: backup.corpus.example/v1
    kind: Schedule
    metadata:
      generation: 1
      name: hooks
      namespace: corpus
    spec:
      paused: false
      schedule: '@every 6h'
      template:
        hooks:
          resources:
          - name: a
            pre:
            - exec:
                command:
                - sync
                onError: Fail
        includedNamespaces:
        - '*'
        storageLocation: default
        ttl: 72h
