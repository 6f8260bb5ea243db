do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: weights
    namespace: corpus
  spec:
    logCollector:
      weights:
        a:
        - 2
        - '1'
      maxLogSize: many
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "weights" is invalid: [spec.logCollector.maxLogSize: Invalid value: "many": spec.logCollector.maxLogSize
      in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'',
      spec.logCollector.weights.a[0]: Invalid value: 2: spec.logCollector.weights.a[0] in body should be less than or equal to 1, spec.logCollector.weights.a[1]:
      Invalid value: "string": spec.logCollector.weights.a[1] in body must be of type number: "string", <nil>: Invalid value: null: some validation
      rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "many": spec.logCollector.maxLogSize in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'''
      field: spec.logCollector.maxLogSize
    - reason: FieldValueInvalid
      message: 'Invalid value: 2: spec.logCollector.weights.a[0] in body should be less than or equal to 1'
      field: spec.logCollector.weights.a[0]
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.logCollector.weights.a[1] in body must be of type number: "string"'
      field: spec.logCollector.weights.a[1]
