do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: rsa-size
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    privateKey:
      size: 1024
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "rsa-size" is invalid: spec.privateKey.size: Invalid value: an RSA key has 2048, 3072, 4096 or 8192
      bits'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: an RSA key has 2048, 3072, 4096 or 8192 bits'
      field: spec.privateKey.size
