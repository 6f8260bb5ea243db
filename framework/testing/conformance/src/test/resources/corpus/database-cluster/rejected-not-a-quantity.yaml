do: create
object:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: not-a-quantity
    namespace: corpus
  spec:
    instances: 1
    storage:
      size: 10 GB
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "not-a-quantity" is invalid: [spec.storage.size: Invalid value: "10 GB": spec.storage.size in
      body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'',
      spec.storage: Invalid value: "object": quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'' evaluating
      rule: the storage has at least 1Gi]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "object": quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'' evaluating
        rule: the storage has at least 1Gi'
      field: spec.storage
    - reason: FieldValueInvalid
      message: 'Invalid value: "10 GB": spec.storage.size in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'''
      field: spec.storage.size
