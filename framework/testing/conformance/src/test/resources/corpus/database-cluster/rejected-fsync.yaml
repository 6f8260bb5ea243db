do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: fsync
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    postgresql:
      parameters:
        fsync: 'off'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "fsync" is invalid: spec.postgresql.parameters: Invalid value: fsync stays on'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: fsync stays on'
      field: spec.postgresql.parameters
