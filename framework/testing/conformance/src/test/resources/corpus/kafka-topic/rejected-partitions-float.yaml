do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: partitions-float
    namespace: corpus
  spec:
    partitions: 1.5
    replicas: 40000
    topicName: a b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "partitions-float" is invalid: [spec.partitions: Invalid value: "number": spec.partitions in body
      must be of type integer: "number", <nil>: Invalid value: "": Checked value must be of type integer (default format) in spec.partitions,
      spec.replicas: Invalid value: 40000: spec.replicas in body should be less than or equal to 32767, spec.topicName: Invalid value: "a b":
      spec.topicName in body should match ''^[a-zA-Z0-9._-]*$'', .spec.partitions: Invalid value: 0: .spec.partitions accessor error: 1.5 is of
      the type float64, expected int64, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct
      the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: .spec.partitions accessor error: 1.5 is of the type float64, expected int64'
      field: .spec.partitions
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer (default format) in spec.partitions'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.partitions in body must be of type integer: "number"'
      field: spec.partitions
    - reason: FieldValueInvalid
      message: 'Invalid value: 40000: spec.replicas in body should be less than or equal to 32767'
      field: spec.replicas
    - reason: FieldValueInvalid
      message: 'Invalid value: "a b": spec.topicName in body should match ''^[a-zA-Z0-9._-]*$'''
      field: spec.topicName
