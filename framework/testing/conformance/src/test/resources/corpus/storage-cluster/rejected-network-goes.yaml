before:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: network-goes
    namespace: corpus
  spec:
    network:
      provider: host
do: merge
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: network-goes
    namespace: corpus
  spec:
    network: null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "network-goes" is invalid: spec: Invalid value: network stays'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: network stays'
      field: spec
