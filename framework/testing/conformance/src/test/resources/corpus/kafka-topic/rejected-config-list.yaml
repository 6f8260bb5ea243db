do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: config-list
    namespace: corpus
  spec:
    config: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "config-list" is invalid: [spec.config: Invalid value: "array": spec.config in body must be of type
      object: "array", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing
      errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.config in body must be of type object: "array"'
      field: spec.config
