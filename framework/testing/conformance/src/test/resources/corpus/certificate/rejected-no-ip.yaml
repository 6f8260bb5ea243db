do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: no-ip
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    ipAddresses:
    - 10.0.0.300
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "no-ip" is invalid: spec.ipAddresses: Invalid value: each of ipAddresses is an IP address'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: each of ipAddresses is an IP address'
      field: spec.ipAddresses
