before:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: status-time
    namespace: corpus
  spec:
    schedule: '@daily'
    template: {}
do: merge
subresource: status
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: status-time
    namespace: corpus
  status:
    phase: Gone
    lastBackup: '2026-13-01T00:00:00Z'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Schedule.backup.corpus.example "status-time" is invalid: [status.lastBackup: Invalid value: "2026-13-01T00:00:00Z": lastBackup in
      body must be of type date-time: "2026-13-01T00:00:00Z", status.phase: Unsupported value: "Gone": supported values: "New", "Enabled", "FailedValidation",
      <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
      validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "2026-13-01T00:00:00Z": lastBackup in body must be of type date-time: "2026-13-01T00:00:00Z"'
      field: status.lastBackup
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Gone": supported values: "New", "Enabled", "FailedValidation"'
      field: status.phase
