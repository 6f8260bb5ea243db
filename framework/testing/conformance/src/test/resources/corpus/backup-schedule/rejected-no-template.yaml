do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: no-template
    namespace: corpus
  spec:
    schedule: '@daily'
    template: null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Schedule.backup.corpus.example "no-template" is invalid: [spec.template: Required value, <nil>: Invalid value: null: some validation
      rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.template
