do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: port-low
    namespace: corpus
  spec:
    listeners:
    - name: PLAIN
      port: 80
      type: internal
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Topic.messaging.corpus.example "port-low" is invalid: [spec.listeners[0].port: Invalid value: 80: spec.listeners[0].port in body
      should be greater than or equal to 9092, spec.listeners[0].name: Invalid value: "PLAIN": spec.listeners[0].name in body should match ''^[a-z0-9]{1,11}$'']'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "PLAIN": spec.listeners[0].name in body should match ''^[a-z0-9]{1,11}$'''
      field: spec.listeners[0].name
    - reason: FieldValueInvalid
      message: 'Invalid value: 80: spec.listeners[0].port in body should be greater than or equal to 9092'
      field: spec.listeners[0].port
