do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: multus
    namespace: corpus
  spec:
    network:
      provider: multus
      selectors: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "multus" is invalid: spec.network: Required value: at least one network selector must be given
      with multus'
    causes:
    - reason: FieldValueRequired
      message: 'Required value: at least one network selector must be given with multus'
      field: spec.network
