before:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: other-issuer
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
do: merge
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: other-issuer
    namespace: corpus
  spec:
    issuerRef:
      name: elsewhere
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "other-issuer" is invalid: spec.issuerRef: Forbidden: issuerRef is immutable'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: issuerRef is immutable'
      field: spec.issuerRef
