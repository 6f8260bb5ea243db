do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: addresses-twice
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
    addresses:
    - value: 1.1.1.1
    - value: 1.1.1.1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "addresses-twice" is invalid: spec.addresses: Invalid value: IP addresses must be unique'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: IP addresses must be unique'
      field: spec.addresses
