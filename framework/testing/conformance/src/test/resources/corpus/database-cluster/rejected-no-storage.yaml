do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: no-storage
    namespace: corpus
  spec:
    instances: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "no-storage" is invalid: [spec.storage: Required value, <nil>: Invalid value: null: some validation
      rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.storage
