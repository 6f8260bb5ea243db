do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: two-targets
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    bootstrap:
      recovery:
        recoveryTarget:
          targetXID: '1'
          targetLSN: '2'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "two-targets" is invalid: spec.bootstrap.recovery: Invalid value: one target at most'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: one target at most'
      field: spec.bootstrap.recovery
