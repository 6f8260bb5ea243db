do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: device-set
    namespace: corpus
  spec:
    storage:
      storageClassDeviceSets:
      - name: s
        count: 0
        volumeClaimTemplates:
        - kind: PersistentVolumeClaim
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "device-set" is invalid: [spec.storage.storageClassDeviceSets[0].count: Invalid value: 0:
      spec.storage.storageClassDeviceSets[0].count in body should be greater than or equal to 1, spec.storage.storageClassDeviceSets[0].volumeClaimTemplates[0].apiVersion:
      Required value, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing
      errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.storage.storageClassDeviceSets[0].count in body should be greater than or equal to 1'
      field: spec.storage.storageClassDeviceSets[0].count
    - reason: FieldValueRequired
      message: Required value
      field: spec.storage.storageClassDeviceSets[0].volumeClaimTemplates[0].apiVersion
