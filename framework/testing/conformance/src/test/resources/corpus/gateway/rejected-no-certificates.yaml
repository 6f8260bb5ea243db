do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: no-certificates
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: s
      port: 443
      protocol: HTTPS
      tls:
        certificateRefs: []
        options: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "no-certificates" is invalid: spec.listeners[0].tls: Invalid value: certificates or options must be
      given when TLS ends here'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: certificates or options must be given when TLS ends here'
      field: spec.listeners[0].tls
