do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: ttl-short
    namespace: corpus
  spec:
    schedule: '@daily'
    template:
      ttl: 10m
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Schedule.backup.corpus.example "ttl-short" is invalid: spec.template.ttl: Invalid value: "10m": backups are kept for at least an
      hour'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "10m": backups are kept for at least an hour'
      field: spec.template.ttl
