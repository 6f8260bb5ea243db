do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: without-names
    namespace: corpus
  spec:
    secretName: x
    issuerRef:
      name: i
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "without-names" is invalid: spec: Required value: a certificate needs a name'
    causes:
    - reason: FieldValueRequired
      message: 'Required value: a certificate needs a name'
      field: spec
