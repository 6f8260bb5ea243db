do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: same-output-twice
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    additionalOutputFormats:
    - type: DER
    - type: DER
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "same-output-twice" is invalid: spec.additionalOutputFormats[1]: Duplicate value: {"type":"DER"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"type":"DER"}'
      field: spec.additionalOutputFormats[1]
