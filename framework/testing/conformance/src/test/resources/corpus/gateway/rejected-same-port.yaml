do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: same-port
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
    - name: two
      port: 80
      protocol: HTTP
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "same-port" is invalid: spec.listeners: Invalid value: port, protocol and hostname together must be
      unique'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: port, protocol and hostname together must be unique'
      field: spec.listeners
