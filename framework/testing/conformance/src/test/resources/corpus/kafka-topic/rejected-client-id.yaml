do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: client-id
    namespace: corpus
  spec:
    listeners:
    - name: a
      port: 9092
      type: internal
      authentication:
        type: tls
        clientId: c
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "client-id" is invalid: spec.listeners[0].authentication: Invalid value: clientId is for oauth'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: clientId is for oauth'
      field: spec.listeners[0].authentication
