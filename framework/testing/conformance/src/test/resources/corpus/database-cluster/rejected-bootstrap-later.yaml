before:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: bootstrap-later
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
    name: bootstrap-later
    namespace: corpus
  spec:
    bootstrap:
      initdb: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "bootstrap-later" is invalid: spec: Invalid value: bootstrap is said at creation or never'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: bootstrap is said at creation or never'
      field: spec
