do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: tls-on-http
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
      tls:
        mode: Passthrough
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "tls-on-http" is invalid: spec.listeners: Invalid value: tls must be absent for protocols [''HTTP'',
      ''TCP'', ''UDP'']'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: tls must be absent for protocols [''HTTP'', ''TCP'', ''UDP'']'
      field: spec.listeners
