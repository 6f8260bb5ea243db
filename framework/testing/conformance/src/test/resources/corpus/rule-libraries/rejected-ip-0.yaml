do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: ip-0
    namespace: corpus
  spec:
    ip: 127.0.0.1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "ip-0" is invalid: spec.ip: Invalid value: "127.0.0.1": no loopback'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "127.0.0.1": no loopback'
      field: spec.ip
