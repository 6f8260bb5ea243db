do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: wal-size
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    bootstrap:
      initdb:
        walSegmentSize: 3
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "wal-size" is invalid: spec.bootstrap.initdb: Invalid value: walSegmentSize is a power of two'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: walSegmentSize is a power of two'
      field: spec.bootstrap.initdb
