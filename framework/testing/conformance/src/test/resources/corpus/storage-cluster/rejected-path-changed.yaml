before:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: path-changed
    namespace: corpus
  spec:
    dataDirHostPath: /a
do: merge
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: path-changed
    namespace: corpus
  spec:
    dataDirHostPath: /b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "path-changed" is invalid: spec.dataDirHostPath: Invalid value: "/b": dataDirHostPath is immutable'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "/b": dataDirHostPath is immutable'
      field: spec.dataDirHostPath
