do: create
object:
  apiVersion: backup.corpus.example/v1
  kind: Schedule
  metadata:
    name: ttl-words
    namespace: corpus
  spec:
    schedule: '@daily'
    template:
      ttl: long
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Schedule.backup.corpus.example "ttl-words" is invalid: spec.template.ttl: Invalid value: "string": type conversion error from ''string''
      to ''google.protobuf.Duration'' evaluating rule: backups are kept for at least an hour'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "string": type conversion error from ''string'' to ''google.protobuf.Duration'' evaluating rule: backups are kept
        for at least an hour'
      field: spec.template.ttl
