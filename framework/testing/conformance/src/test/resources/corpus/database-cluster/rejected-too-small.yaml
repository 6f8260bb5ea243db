do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: too-small
    namespace: corpus
  spec:
    instances: 1
    storage:
      size: 500Mi
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "too-small" is invalid: spec.storage.size: Invalid value: the storage has at least 1Gi'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: the storage has at least 1Gi'
      field: spec.storage.size
