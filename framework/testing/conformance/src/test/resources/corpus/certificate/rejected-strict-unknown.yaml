do: create
query: fieldValidation=Strict
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: strict-unknown
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    color: red
    subject:
      town: x
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Certificate in version "v1" cannot be handled as a Certificate: strict decoding error: unknown field "spec.color", unknown field
      "spec.subject.town"'
