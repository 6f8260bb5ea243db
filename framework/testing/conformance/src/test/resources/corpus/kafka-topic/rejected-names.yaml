do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: names
    namespace: corpus
  spec:
    listeners:
    - name: a
      port: 9092
      type: internal
    - name: a
      port: 9092
      type: internal
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "names" is invalid: [spec.listeners: Invalid value: names repeat, spec.listeners: Invalid value:
      ports repeat]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: names repeat'
      field: spec.listeners
    - reason: FieldValueInvalid
      message: 'Invalid value: ports repeat'
      field: spec.listeners
