do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: label-null
    namespace: corpus
  spec:
    schedule: '@daily'
    template:
      metadata:
        labels:
          a: null
          b: 1
      orderedResources:
        x: null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Schedule.backup.corpus.example "label-null" is invalid: [spec.template.metadata.labels.b: Invalid value: "integer": spec.template.metadata.labels.b
      in body must be of type string: "integer", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.template.metadata.labels.b in body must be of type string: "integer"'
      field: spec.template.metadata.labels.b
