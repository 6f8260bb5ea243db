do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: renew-after-end
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    duration: 10h
    renewBefore: 20h
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "renew-after-end" is invalid: spec: Invalid value: renewBefore must be shorter than duration'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: renewBefore must be shorter than duration'
      field: spec
