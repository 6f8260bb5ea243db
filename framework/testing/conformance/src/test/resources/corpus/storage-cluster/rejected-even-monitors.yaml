do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: even-monitors
    namespace: corpus
  spec:
    mon:
      count: 4
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "even-monitors" is invalid: spec.mon.count: Invalid value: an odd number of monitors keeps
      a majority'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: an odd number of monitors keeps a majority'
      field: spec.mon.count
