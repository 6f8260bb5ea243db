do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: key-size
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    privateKey:
      algorithm: ECDSA
      size: 2048
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "key-size" is invalid: spec.privateKey.size: Invalid value: an ECDSA key has 256, 384 or 521 bits'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: an ECDSA key has 256, 384 or 521 bits'
      field: spec.privateKey.size
