do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: schedule
    namespace: corpus
  spec:
    schedule: now
    template: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Schedule.backup.corpus.example "schedule" is invalid: spec.schedule: Invalid value: "now": spec.schedule in body should match ''^(@(hourly|daily|weekly|monthly|yearly)|@every
      .+|(\S+ ){4}\S+)$'''
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "now": spec.schedule in body should match ''^(@(hourly|daily|weekly|monthly|yearly)|@every .+|(\S+ ){4}\S+)$'''
      field: spec.schedule
