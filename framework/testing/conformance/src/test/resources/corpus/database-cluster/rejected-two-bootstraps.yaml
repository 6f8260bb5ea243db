do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: two-bootstraps
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
    bootstrap:
      initdb: {}
      recovery: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "two-bootstraps" is invalid: [spec.bootstrap: Too many: 2: must have at most 1 item, <nil>: Invalid
      value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooMany
      message: 'Too many: 2: must have at most 1 item'
      field: spec.bootstrap
