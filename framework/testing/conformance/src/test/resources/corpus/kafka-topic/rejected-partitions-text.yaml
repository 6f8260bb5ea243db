do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: partitions-text
    namespace: corpus
  spec:
    partitions: '3'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "partitions-text" is invalid: [spec.partitions: Invalid value: "string": spec.partitions in body
      must be of type integer: "string", .spec.partitions: Invalid value: 0: .spec.partitions accessor error: 3 is of the type string, expected
      int64, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to
      complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: .spec.partitions accessor error: 3 is of the type string, expected int64'
      field: .spec.partitions
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.partitions in body must be of type integer: "string"'
      field: spec.partitions
