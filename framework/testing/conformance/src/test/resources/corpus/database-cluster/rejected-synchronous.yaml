do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: synchronous
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    postgresql:
      synchronous:
        method: any
        number: 3
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "synchronous" is invalid: spec.postgresql.synchronous.number: Invalid value: number of synchronous
      standbys must be less than instances'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: number of synchronous standbys must be less than instances'
      field: spec.postgresql.synchronous.number
