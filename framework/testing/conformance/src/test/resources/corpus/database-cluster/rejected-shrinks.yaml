before:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: shrinks
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
do: merge
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: shrinks
    namespace: corpus
  spec:
    storage:
      size: 5Gi
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "shrinks" is invalid: spec.storage.size: Invalid value: storage does not shrink'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: storage does not shrink'
      field: spec.storage.size
