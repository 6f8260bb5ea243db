do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: ranges
    namespace: corpus
  spec:
    network:
      addressRanges:
        public:
        - 10.0.0.300/8
      ipFamily: IPv5
      provider: ''
    cephVersion:
      imagePullPolicy: Sometimes
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "ranges" is invalid: [spec.network.ipFamily: Unsupported value: "IPv5": supported values:
      "IPv4", "IPv6", spec.network.addressRanges.public[0]: Invalid value: "10.0.0.300/8": spec.network.addressRanges.public[0] in body should
      match ''^((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(25[0-5]|2[0-4]\d|1?\d?\d)/\d+$'', spec.cephVersion.imagePullPolicy: Unsupported value: "Sometimes":
      supported values: "IfNotPresent", "Always", "Never", "", <nil>: Invalid value: null: some validation rules were not checked because the
      object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Sometimes": supported values: "IfNotPresent", "Always", "Never", ""'
      field: spec.cephVersion.imagePullPolicy
    - reason: FieldValueInvalid
      message: 'Invalid value: "10.0.0.300/8": spec.network.addressRanges.public[0] in body should match ''^((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(25[0-5]|2[0-4]\d|1?\d?\d)/\d+$'''
      field: spec.network.addressRanges.public[0]
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "IPv5": supported values: "IPv4", "IPv6"'
      field: spec.network.ipFamily
