about: A rule about fields that are absent fails as it runs.
do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: no-certificate
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: s
      port: 443
      protocol: HTTPS
      tls: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "no-certificate" is invalid: spec.listeners[0].tls: Invalid value: "object": no such key: certificateRefs
      evaluating rule: certificates or options must be given when TLS ends here'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "object": no such key: certificateRefs evaluating rule: certificates or options must be given when TLS ends here'
      field: spec.listeners[0].tls
